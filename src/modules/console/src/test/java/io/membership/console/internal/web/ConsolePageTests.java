package io.membership.console.internal.web;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.membership.console.internal.actuate.ClusterConsoleEndpoint.EndpointDescriptor;
import io.membership.spring.internal.actuate.MemberDescriptor;
import io.membership.testing.BrowserTab;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The console in a browser, in windows of a telephone and of a desk, with few and with
 * many members. Pictures of it are in {@code target/console}.
 */
@RequiresProgram("chromium")
class ConsolePageTests extends BrowserTestSupport {

	private static final String AXE = "/META-INF/resources/webjars/axe-core/4.6.3/axe.min.js";

	private static final List<String> VIEWS = List.of("overview", "members", "members/shop-3", "map", "timeline",
			"services", "messages", "keys", "diagnosis");

	@AutoClose
	private final ConsoleStub stub = new ConsoleStub();

	@ParameterizedTest
	@CsvSource({ "390, 5, light", "390, 200, dark", "1280, 5, dark", "1280, 200, light" })
	void everythingFitsIntoTheWindow(int width, int members, String colorScheme) throws IOException {
		this.stub.showMembers(members);
		this.stub.deviations.putAll(Map.of("shop-2", "differs", "shop-4", "silent"));
		try (BrowserTab page = browser.open(this.stub.address() + "#members", width, 900, colorScheme)) {
			page.await("document.querySelectorAll('.members tbody tr').length === " + Math.min(members, 100));
			for (String view : VIEWS) {
				open(page, view);
				screenshot(page, "%s-%s-%s-%s.png".formatted(view.replace('/', '-'), width, members, colorScheme));
				assertThat(page.evaluate("document.scrollingElement.scrollWidth").asInt()).as(view)
					.isLessThanOrEqualTo(width);
				assertThat(page.evaluate("""
						[...document.querySelectorAll('main *')]
							.filter((it) => it.getClientRects().length && it.scrollWidth > it.clientWidth + 1
								&& !it.closest('svg, .hidden') && getComputedStyle(it).display !== 'inline')
							.map((it) => it.tagName + ' ' + it.className + ' ' + it.textContent.slice(0, 60))
						""").valueStream()).as("elements of %s that are cut or need a scroll bar", view).isEmpty();
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "light", "dark" })
	void noViewViolatesAnAccessibilityRule(String colorScheme) throws IOException {
		this.stub.showMembers(12);
		this.stub.deviations.put("shop-2", "differs");
		String axe;
		try (InputStream script = ConsolePageTests.class.getResourceAsStream(AXE)) {
			axe = new String(script.readAllBytes(), StandardCharsets.UTF_8);
		}
		try (BrowserTab page = browser.open(this.stub.address() + "#members", 1280, 900, colorScheme)) {
			page.await("document.querySelectorAll('.members tbody tr').length === 12");
			page.evaluate(axe + "; true");
			for (String view : VIEWS) {
				open(page, view);
				assertThat(page
					.evaluate(
							"""
									axe.run(document, {resultTypes: ['violations']}).then(({violations}) => violations.flatMap((it) =>
										it.nodes.map((node) => `${it.id}: ${node.html.slice(0, 150)} ${node.failureSummary}`)))
									""")
					.valueStream()).as(view).isEmpty();
			}
		}
	}

	@Test
	void dataFromOtherMembersIsRenderedOnlyAsText() {
		String hostile = "<img src=x onerror=document.title='taken'>";
		this.stub.show(List.of(ConsoleStub.member(ConsoleStub.SELF, "alive", false, 1),
				ConsoleStub.member(hostile, "alive", false, 2)));
		this.stub.history.add("event", null, hostile, "<script>document.title='taken'</script>");
		try (BrowserTab page = browser.open(this.stub.address() + "#members", 1280, 900, "light")) {
			page.await("document.querySelectorAll('.members tbody tr').length === 2");
			page.evaluate("document.querySelectorAll('.members tbody a')[0].click()");
			page.await("document.querySelector('.detail h2')?.textContent.startsWith('<img')");
			for (String view : List.of("overview", "map", "timeline", "services", "messages", "keys")) {
				open(page, view);
				page.await("document.querySelector('main').textContent.includes('<img')");
				assertThat(page.evaluate("document.querySelectorAll('main img, main script').length").asInt()).as(view)
					.isZero();
			}
			assertThat(page.evaluate("document.title").asString()).startsWith(ConsoleStub.SELF);
		}
	}

	@Test
	void theKeyboardAloneOpensAMemberAndRemovesIt() {
		this.stub.showMembers(3);
		try (BrowserTab page = browser.open(this.stub.address() + "#members", 1280, 900, "light")) {
			page.await("document.querySelectorAll('.members tbody tr').length === 3");
			tabTo(page, "shop-3");
			page.press("Enter");
			page.await("document.activeElement.matches('.detail')");
			tabTo(page, "Remove from the cluster");
			page.press("Enter");
			page.await("document.querySelector('#dialog').open");
			page.press("Escape");
			page.await("!document.querySelector('#dialog').open");
			assertThat(this.stub.changes).isEmpty();
			tabTo(page, "Remove from the cluster");
			page.press("Enter");
			page.await("document.querySelector('#dialog').open");
			tabTo(page, "Remove");
			page.press("Enter");
			eventually(() -> assertThat(this.stub.changes).singleElement()
				.asString()
				.startsWith("DELETE cluster name=shop-3"));
		}
	}

	@Test
	void theAnswersToAQueryAreShown() {
		this.stub.showMembers(2);
		try (BrowserTab page = browser.open(this.stub.address() + "#messages", 1280, 900, "light")) {
			page.await("document.querySelector('[placeholder=load]') !== null");
			page.evaluate("const name = document.querySelector('[placeholder=load]'); name.focus();"
					+ " name.value = 'load'; name.dispatchEvent(new Event('input'))");
			page.press("Enter");
			page.await("document.querySelector('#dialog').open");
			page.press("Enter");
			page.await("document.querySelector('main').textContent.includes('1 answered, 2 received it')");
			assertThat(page.evaluate("document.querySelector('.answers').textContent").asString())
				.isEqualTo("shop-10.4shop-2received it and did not answer");
		}
	}

	@Test
	void theEnterKeyConfirmsAnOperationUnlessItIsDangerous() {
		this.stub.showMembers(3);
		try (BrowserTab page = browser.open(this.stub.address() + "#messages", 1280, 900, "light")) {
			page.await("document.querySelector('[placeholder=deploy]') !== null");
			page.evaluate("const name = document.querySelector('[placeholder=deploy]'); name.focus();"
					+ " name.value = 'deploy'; name.dispatchEvent(new Event('input'))");
			page.press("Enter");
			page.await("document.querySelector('#dialog').open");
			page.press("Enter");
			eventually(
					() -> assertThat(this.stub.changes).singleElement().asString().startsWith("POST cluster/events"));
			open(page, "members/shop-3");
			tabTo(page, "Remove from the cluster");
			page.press("Enter");
			page.await("document.querySelector('#dialog').open");
			page.press("Enter");
			page.await("!document.querySelector('#dialog').open");
			assertThat(this.stub.changes).hasSize(1);
		}
	}

	@Test
	void onlyAMaintenanceCanBeEnded() {
		this.stub.showMembers(2);
		this.stub.reason = "maintenance: a new disk";
		this.stub.check = "_service_maintenance:shop";
		try (BrowserTab page = browser.open(this.stub.address() + "#services", 1280, 900, "light")) {
			page.await("document.querySelector('.actions button')?.textContent === 'End maintenance'");
			assertThat(page.evaluate("document.querySelector('main .badge').textContent").asString())
				.isEqualTo("maintenance");
			assertThat(page.evaluate("document.querySelector('.note').textContent").asString()).isEqualTo("a new disk");
		}
		this.stub.reason = "maintenance: set by the application";
		this.stub.check = "http";
		try (BrowserTab page = browser.open(this.stub.address() + "#services", 1280, 900, "light")) {
			page.await("document.querySelector('.note')?.textContent === 'set by the application'");
			page.await("document.querySelector('.actions button')?.textContent === 'Maintenance\u2026'");
		}
	}

	@Test
	void aMaintenanceOfTheWholeMemberIsEndedForTheWholeMember() {
		this.stub.showMembers(3);
		this.stub.reason = "maintenance: a new kernel";
		this.stub.check = "_node_maintenance";
		try (BrowserTab page = browser.open(this.stub.address() + "#services", 1280, 900, "light")) {
			page.await("document.querySelector('.actions button') !== null");
			page.evaluate(clickOn("End") + "document.querySelector('#dialog-yes').click()");
			page.await("document.querySelector('.notice') !== null");
			assertThat(this.stub.changes).singleElement()
				.asString()
				.matches("POST clusterservices member=shop-1&requestId=\\d+ \\{\"maintenance\":false}");
		}
	}

	@Test
	void theCacheTagIsHidden() {
		this.stub.showMembers(3);
		try (BrowserTab page = browser.open(this.stub.address() + "#members", 1280, 900, "light")) {
			page.await("document.querySelectorAll('.members tbody tr').length === 3");
			screenshot(page, "tags.png");
			for (String view : List.of("members/shop-2", "overview")) {
				open(page, view);
				page.await("document.querySelector('main').textContent.includes('role=')");
				assertThat(page.evaluate("document.querySelector('main').innerHTML").asString()).as(view)
					.doesNotContain("_cache");
			}
		}
	}

	@Test
	void anInstanceOfAFailedMemberShowsWhyItIsCritical() {
		this.stub.showMembers(3);
		try (BrowserTab page = browser.open(this.stub.address() + "#services", 1280, 900, "light")) {
			page.await("document.querySelector('.actions button') !== null");
			screenshot(page, "failed-member.png");
			assertThat(page
				.evaluate("[...document.querySelectorAll('main .note')].map((it) => it.closest('tr').innerText).join()")
				.asString()).containsSubsequence("shop-3", "critical", "its member has failed")
				.containsOnlyOnce("shop-");
		}
	}

	@Test
	void theServicesOfAnOpenMemberFollowItsFailure() {
		this.stub.showMembers(2);
		try (BrowserTab page = browser.open(this.stub.address() + "#members/shop-2", 1280, 900, "light")) {
			page.await("document.querySelector('.detail .plain')?.textContent.includes('passing')");
			this.stub.show(List.of(ConsoleStub.member(ConsoleStub.SELF, "alive", false, 1),
					ConsoleStub.member("shop-2", "failed", false, 2)));
			page.await("document.querySelector('.detail .plain').textContent.includes('critical')");
		}
	}

	@Test
	void aClusterWithoutAKeyHasNoneToRotate() {
		this.stub.showMembers(3);
		this.stub.encrypted = false;
		try (BrowserTab page = browser.open(this.stub.address() + "#keys", 1280, 900, "light")) {
			page.await("document.querySelector('main')?.innerText.includes('The cluster is not encrypted.')");
			assertThat(page.evaluate("document.querySelector('main').innerText").asString()).doesNotContain("Rotate")
				.doesNotContain("failure");
		}
	}

	@Test
	void aDialogThatOpensRightAfterAnotherCanBeConfirmed() {
		this.stub.showMembers(3);
		try (BrowserTab page = browser.open(this.stub.address() + "#messages", 1280, 900, "light")) {
			page.await("document.querySelector('main form') !== null");
			page.evaluate("document.querySelectorAll('[placeholder=load], [placeholder=deploy]')"
					+ ".forEach((it) => { it.value = 'a'; it.dispatchEvent(new Event('input')); })");
			String confirm = "document.querySelector('#dialog-yes').click();";
			page.evaluate("document.forms[0].requestSubmit()");
			// the browser has not reported yet that the dialog was closed
			page.evaluate(confirm + "document.forms[1].requestSubmit()");
			page.evaluate(confirm);
			eventually(() -> assertThat(this.stub.changes).hasSize(2));
		}
	}

	private static String clickOn(String operation) {
		return "[...document.querySelectorAll('td.actions button')].find((it) => it.textContent.startsWith('"
				+ operation + "')).click();";
	}

	@Test
	void theServicesViewFollowsTheAccessToItsEndpoint() {
		this.stub.showMembers(3);
		this.stub.endpoints.put("clusterservices", new EndpointDescriptor("clusterservices", List.of("GET")));
		try (BrowserTab page = browser.open(this.stub.address() + "#services", 1280, 900, "light")) {
			page.await("document.querySelector('td.actions') !== null");
			assertThat(page.evaluate("document.querySelectorAll('td.actions button').length").asInt()).isZero();
		}
		this.stub.endpoints.remove("clusterservices");
		try (BrowserTab page = browser.open(this.stub.address() + "#members", 1280, 900, "light")) {
			page.await("document.querySelectorAll('#views li').length > 5");
			assertThat(page.evaluate("document.querySelector('#views').textContent").asString())
				.doesNotContain("Services");
		}
	}

	@Test
	void withoutServiceDiscoveryTheConsoleShowsNoServices() {
		this.stub.showMembers(3);
		this.stub.endpoints.remove("clusterservices");
		try (BrowserTab page = browser.open(this.stub.address() + "#members/shop-2", 1280, 900, "light")) {
			page.await("document.querySelector('.detail h2')?.textContent.startsWith('shop-2')");
			assertThat(page.evaluate("document.body.innerText").asString()).contains("Overview", "Diagnosis")
				.doesNotContain("Services");
		}
	}

	@Test
	void aPartitionIsSeenAsItHappens() {
		this.stub.showMembers(9);
		try (BrowserTab page = browser.open(this.stub.address() + "#map", 1280, 900, "light")) {
			page.await("document.querySelectorAll('.dot.alive').length === 6");
			List<MemberDescriptor> split = new ArrayList<>();
			for (int number = 1; number <= 9; number++) {
				split.add(ConsoleStub.member("shop-" + number, "alive", number > 4, number));
			}
			this.stub.show(split);
			page.await("document.querySelectorAll('.dot.suspect').length === 5");
			screenshot(page, "partition.png");
			open(page, "timeline");
			page.await("document.querySelectorAll('.mark.suspect').length >= 5");
		}
	}

	@Test
	void theFiltersOfTheTimelineSayThatTheyCountEvents() {
		this.stub.showMembers(2);
		this.stub.history.add("updated", ConsoleStub.SELF, null, "version=2");
		try (BrowserTab page = browser.open(this.stub.address() + "#timeline", 1280, 900, "light")) {
			page.await("document.querySelectorAll('.events .mark').length === 3");
			assertThat(page.evaluate("[...document.querySelectorAll('.chip')].map((it) => it.textContent).join()")
				.asString()).contains("3 member events", "0 cluster events");
		}
	}

	@Test
	void hiddenTabsReleaseTheirConnectionsAndCatchUpWhenShown() {
		this.stub.showMembers(2);
		List<BrowserTab> tabs = new ArrayList<>();
		try {
			// a browser opens at most six connections to a server
			for (int i = 0; i < 7; i++) {
				tabs.add(browser.open(this.stub.address() + "#timeline", 1280, 900, "light"));
				tabs.get(i).await("document.querySelectorAll('.events .mark').length === 2");
			}
			this.stub.history.add("joined", "shop-new", null, "10.20.9.9:7946");
			BrowserTab first = tabs.get(0);
			first.bringToFront();
			first.await("document.querySelector('.events').textContent.includes('shop-new')");
			assertThat(first.evaluate("document.querySelectorAll('.events .mark').length").asInt()).isEqualTo(3);
			assertThat(first.evaluate("document.querySelector('#connection').textContent").asString())
				.isEqualTo("Live");
		}
		finally {
			tabs.forEach(BrowserTab::close);
		}
	}

	@Test
	void aFailingServiceComesFirstAndTheHeaderDescribesOnlyTheMembers() throws IOException {
		this.stub.show(IntStream.rangeClosed(1, 120)
			.mapToObj((it) -> ConsoleStub.member("shop-" + it, "alive", false, it))
			.toList());
		this.stub.instances = 120;
		this.stub.stockIsDown = true;
		this.stub.findings = false;
		try (BrowserTab page = browser.open(this.stub.address() + "#services", 420, 900, "light")) {
			page.await(
					"document.querySelector('#health.passing') !== null && document.querySelector('.actions button') !== null");
			screenshot(page, "failing-service.png");
			assertThat(page
				.evaluate("['#health', 'main .head'].map((it) => document.querySelector(it).textContent).join()")
				.asString()).isEqualTo("Members healthy,stock0 of 1 passing");
		}
	}

	@Test
	void theNameInTheHeaderStaysOnOneLineOnAPhoneWhenTheMemberStops() {
		this.stub.showMembers(2);
		try (BrowserTab page = browser.open(this.stub.address() + "#overview", 375, 700, "light")) {
			page.await("document.querySelector('#self')?.textContent === '" + ConsoleStub.SELF + "'");
			this.stub.close();
			page.await("document.querySelector('#connection.lost') !== null");
			screenshot(page, "stopped-on-a-phone.png");
			assertThat(page.evaluate("document.querySelector('#self').getClientRects().length").asInt()).isOne();
		}
	}

	@Test
	void theMapDistinguishesThePodsOfADeployment() {
		this.stub.show(List.of(ConsoleStub.member(ConsoleStub.SELF, "alive", false, 1),
				ConsoleStub.member("orders-orders-7d9f8b6c5d-x7k2p-7946", "alive", false, 2),
				ConsoleStub.member("orders-orders-7d9f8b6c5d-m4qzt-7946", "alive", false, 3)));
		try (BrowserTab page = browser.open(this.stub.address() + "#map", 1280, 900, "light")) {
			page.await("document.querySelectorAll('.dot.alive').length === 2");
			screenshot(page, "pods.png");
			assertThat(page
				.evaluate("[...document.querySelectorAll('.dot.alive text')].map((it) => it.textContent).join()")
				.asString()).contains("order", "x7k2p", "m4qzt");
		}
	}

	@Test
	void aViewWithoutItsEndpointNamesTheProperties() {
		this.stub.showMembers(2);
		this.stub.endpoints.remove("clusterkeys");
		try (BrowserTab page = browser.open(this.stub.address() + "#keys", 1280, 900, "light")) {
			page.await("document.querySelector('pre')?.textContent"
					+ ".includes('management.endpoint.clusterkeys.access=read-only')");
		}
	}

	private static void open(BrowserTab page, String view) {
		page.evaluate("location.hash = '" + view + "'");
		page.await("document.querySelector('nav [aria-current]').hash === '#" + view.split("/")[0] + "'"
				+ " && ![...document.querySelectorAll('main [role=status]')].some((it) => it.textContent.includes('\u2026'))"
				+ " && document.querySelector('.card, .stack > *') !== null");
	}

	private static void tabTo(BrowserTab page, String text) {
		for (int presses = 0; presses < 60; presses++) {
			page.press("Tab");
			if (page.evaluate("document.activeElement.textContent").asString().equals(text)) {
				return;
			}
		}
		throw new AssertionError("The keyboard does not reach " + text);
	}

}
