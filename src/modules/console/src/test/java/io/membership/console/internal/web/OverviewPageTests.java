package io.membership.console.internal.web;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.membership.console.internal.history.ClusterHistory;
import io.membership.spring.internal.actuate.ClusterDescriptor.BroadcastQueue;
import io.membership.testing.BrowserTab;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The overview in a browser. Screenshots are in {@code target/console}. */
@RequiresProgram("chromium")
class OverviewPageTests extends BrowserTestSupport {

	@AutoClose
	private final ConsoleStub stub = new ConsoleStub();

	@Test
	void aLostQuorumIsRedOnEveryPage() {
		show(5, 5);
		this.stub.deviations.putAll(Map.of("shop-4", "pending", "shop-5", "unsupported"));
		try (BrowserTab page = open("")) {
			page.await("document.querySelector('.verdict.passing') !== null");
			awaitText(page, "main", "shop-production", "5 of 5 alive", "5 reachable, 3 required", "3 of 4 agree",
					"1 catching up, 1 Serf agent not compared", "0 queued", "Nothing waits", "sendRemindersshop-2",
					"30 min ago");
			page.await("document.querySelector('.plot svg') !== null");
			screenshot(page, "healthy.png");
			show(5, 2);
			awaitText(page, ".verdict.critical", "Quorum lost", "reaches 2 members and needs 3");
			assertThat(page.evaluate("document.querySelectorAll('.passing').length").asInt()).isZero();
			screenshot(page, "split.png");
			page.evaluate("location.hash = 'map'");
			awaitText(page, "#health.critical", "Quorum lost");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "clusterdiagnosis", "clusterconsole/overview" })
	void aFailedRequestIsNotTakenForGoodHealth(String path) {
		show(3, 3);
		this.stub.broken = path;
		try (BrowserTab page = open("")) {
			awaitText(page, ".verdict.warning", "is unavailable", "status 500");
		}
	}

	@Test
	void emptyCardsAreHidden() {
		show(5, 5);
		this.stub.jobsModule = false;
		this.stub.findings = false;
		try (BrowserTab page = open("")) {
			awaitText(page, ".verdict.passing", "No member is known to have failed.", "has been watching since");
			awaitText(page, "main", "5 of 5 alive", "Same live members; failures are not compared");
			assertThat(page.evaluate("/quorum|jobs|findings/i.test(document.querySelector('main').textContent)")
				.asBoolean()).isFalse();
		}
	}

	@Test
	void disagreeingMembersAndFindingsAreShown() {
		show(5, 5);
		this.stub.findings = true;
		this.stub.deviations.putAll(Map.of("shop-2", "differs", "shop-4", "silent"));
		try (BrowserTab page = open("")) {
			awaitText(page, ".verdict.warning", "shop-2 has a different member list", "shop-4 does not answer");
			awaitText(page, ".found", "The seed 10.20.0.9:7946 does not answer", "Last observed");
			page.await("document.querySelector('.wide a.console')?.href === '" + this.stub.console + "'");
			page.evaluate("document.querySelector('[aria-label^=\"Members that\"] td').click()");
			awaitText(page, ".detail h2", "shop-2");
		}
	}

	@Test
	void theMembersAreListedWithFailedOnesFirst() {
		show(3, 2);
		try (BrowserTab page = open("")) {
			awaitText(page, "[aria-label=Members] tbody tr", "shop-3", "failed", "10.20.0.4:7946", "role=stock");
			awaitText(page, "[aria-label=Members]", "shop-1this member", "shop-2");
		}
	}

	@Test
	void aFullBroadcastQueueIsShownAndDegradesTheState() {
		show(3, 3);
		try (BrowserTab page = open("")) {
			page.await("document.querySelector('.verdict.passing') !== null");
			this.stub.queue = new BroadcastQueue(11_133, 450_000, 20, Map.of("event", 11_133));
			this.stub.history.add("updated", "shop-2", null, null);
			awaitText(page, ".tile.warning", "11,133 queued", "450 kB, 20 dropped");
			awaitText(page, ".verdict.warning", "Messages were lost");
		}
	}

	@Test
	void theArrivalTheMapsAndTheChannelsAreShown() {
		show(3, 3);
		this.stub.arrival = "fetching";
		this.stub.sections.put("maps", List.of(Map.of("name", "prices", "caughtUp", true, "entries", 120, "bytes",
				48_000, "maxBytes", 8_000_000, "undecodable", 0, "refused", 2)));
		this.stub.sections.put("channels", List.of(Map.of("name", "sessions", "caughtUp", false)));
		try (BrowserTab page = open("")) {
			awaitText(page, ".verdict.warning", "Joining", "is still fetching the state");
			awaitText(page, "[aria-label=Maps]", "prices", "caught up", "120 entries", "48 kB of 8,000 kB",
					"2 refused");
			awaitText(page, "[aria-label^=State][class~=table]", "sessions", "catching up");
			screenshot(page, "maps.png");
		}
	}

	@Test
	void onlyWebAddressesBecomeLinks() {
		show(3, 3);
		this.stub.console = "javascript:alert(1)//http://";
		try (BrowserTab page = open("")) {
			awaitText(page, ".tiles", "3 of 3 agree");
			page.evaluate("location.hash = 'members'");
			awaitText(page, ".members", "shop-3");
			assertThat(page.evaluate("document.querySelectorAll('a.console').length").asInt()).isZero();
		}
	}

	@Test
	void aMemberThatStopsAnsweringIsNoLongerShownAsHealthy() {
		show(3, 3);
		try (BrowserTab page = open("")) {
			page.await("document.querySelector('.verdict.passing') !== null");
			page.evaluate("window.fetch = () => Promise.reject(new Error()); true");
			this.stub.history.add("updated", "shop-2", null, null);
			awaitText(page, ".verdict.critical", "No connection");
		}
	}

	@Test
	void userEventsAndQueriesDoNotHideAFailure() {
		show(3, 2);
		try (BrowserTab page = open("#members/shop-3")) {
			awaitText(page, ".detail .events", "Failed");
			for (int i = 0; i < ClusterHistory.MAX_ENTRIES_PER_KIND + 50; i++) {
				this.stub.history.add("query", "shop-3", "load", null);
			}
			this.stub.history.add("forgotten", "shop-3", null, null);
			awaitText(page, ".detail .events", "Was forgotten", "Failed");
		}
	}

	private void show(int members, int alive) {
		this.stub.findings = false;
		this.stub.show(IntStream.rangeClosed(1, members)
			.mapToObj((number) -> ConsoleStub.member("shop-" + number, (number <= alive) ? "alive" : "failed", false,
					number))
			.toList());
	}

	private BrowserTab open(String fragment) {
		return browser.open(this.stub.address() + fragment, 1280, 900, "light");
	}

}
