package io.membership.console.internal.web;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.jobs.internal.actuate.JobsEndpointContributor.QuorumDescriptor;
import io.membership.spring.internal.actuate.MemberDescriptor;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.membership.console.internal.web.OperatorPage.MEMBER_NAMES;
import static io.membership.console.internal.web.OperatorPage.SEARCH;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** How the page lays out, words and searches what it shows. */
@RequiresProgram("chromium")
class PageDetailTests extends BrowserTestSupport {

	/** Returns the tags, ports and IPv4 addresses that take more than one line. */
	private static final String BROKEN_WORDS = """
			() => {
				const broken = [];
				const texts = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
				for (let text = texts.nextNode(); text; text = texts.nextNode()) {
					for (const word of text.data.matchAll(/[\\d.]*:\\d{4}$|eu-central-1.|version=/g)) {
						const range = new Range();
						range.setStart(text, word.index);
						range.setEnd(text, word.index + word[0].length);
						range.getClientRects().length > 1 && broken.push(text.data);
					}
				}
				return broken;
			}""";

	private final ConsoleStub stub = new ConsoleStub();

	private OperatorPage page;

	@AfterEach
	void closeThePageAndTheServer() {
		this.page.close();
		this.stub.close();
	}

	@Test
	void tagsAndPortsStayOnOneLineAtEveryWidth() {
		this.stub.showMembers(5);
		this.stub.show(List.of(ConsoleStub.member("shop-1", "alive", false, 1),
				ConsoleStub.member("orders-orders-7d9f8b6c5d-x7k2p-7946", "alive", false, 2),
				ConsoleStub.member("orders-orders-7d9f8b6c5d-m4qzt-7946", "failed", false, 103)));
		open("");
		Map.of("Members", "Console", "Overview", "agree", "Timeline", "joined", "Services", "passing", "Diagnosis",
				"Seeds")
			.forEach((view, text) -> {
				this.page.showView(view);
				this.page.awaitText("main", text);
				for (int width : List.of(390, 600, 769, 800, 900, 961, 1025, 1153, 1280)) {
					this.page.resize(width);
					assertThat(this.page.call(BROKEN_WORDS)).as("%s at %d", view, width).isEmpty();
					assertThat(this.page.call("() => document.scrollingElement.scrollWidth").asInt())
						.as("%s at %d", view, width)
						.isEqualTo(width);
				}
				if (view.equals("Members") || view.equals("Overview")) {
					this.page.assertFits("widths-" + view, 390, 800, 900, 1280);
				}
			});
	}

	@Test
	void theSearchFindsWhatThePageShowsAndSuggests() {
		this.stub.show(List.of(member("shop-1", "alive", Map.of("team", "Site Reliability", "zone", "a")),
				member("shop-2", "alive", Map.of("team", "The \"A\" team", "cost center", "7, 8")),
				member("shop-3", "failed", Map.of("team", "Site", "roles", "a,b=c"))));
		open("#members");
		Map.of("team=Site Reliability", "shop-1", "zone=a team=Site Reliability alive", "shop-1",
				"team=\u201cSite Reliability\u201d", "shop-1", "\"site reliability\"", "shop-1", "team=The \"A\" team",
				"shop-2", "cost center=7, 8", "shop-2", "Failed", "shop-3", "team=Site", "shop-3", "roles=a,b=c",
				"shop-3")
			.forEach((text, name) -> assertThat(search(text)).as(text).containsExactly(name));
		search("");
		assertThat(this.page.call("() => [...document.querySelectorAll('datalist option')].map((it) => it.value)"))
			.hasSize(6)
			.allSatisfy((suggestion) -> assertThat(search(suggestion.asString())).hasSize(1));

		assertThat(search("team=site")).isEmpty();
		this.page.awaitText(".empty", "No member has the tag team=site", "exactly");
		this.page.activate(".chip", "alive");
		assertThat(search("failed")).isEmpty();
		this.page.awaitText(".empty", "1 member with another status");
		this.page.showView("Queries");
		assertThat(this.page.prepareQuery("load", "team=Site Reliability")).startsWith("1 of 2 live members");
	}

	@Test
	void theSearchFindsATagWhoseBlanksThePageShowsAsOne() {
		this.stub.show(List.of(member("shop-1", "alive", Map.of("team", "a  b")),
				member("shop-2", "alive", Map.of("team", "c\td")), member("shop-3", "left", Map.of("team", "c d"))));
		open("#members");
		this.page.awaitText(".members", "left");
		assertThat(search("team=a b")).containsExactly("shop-1");
		assertThat(search("team=c d")).containsExactly("shop-3");
		assertThat(search("left")).containsExactly("shop-3");
	}

	@Test
	void theSearchMatchesTheStatusTheNameAndTheAddressLikeTags() {
		this.stub.show(List.of(member("shop-1", "alive", Map.of("zone", "a")),
				member("shop-10", "alive", Map.of("status", "canary", "name", "blue")),
				member("shop-3", "failed", Map.of("zone", "a"))));
		open("#members");
		assertThat(search("status=alive")).containsExactly("shop-1", "shop-10");
		Map.of("name=shop-1", "shop-1", "Status=failed", "shop-3", "zone=a status=alive", "shop-1",
				"address=10.20.0.3:7946 name=shop-10", "shop-10", "status=canary", "shop-10", "name=blue", "shop-10")
			.forEach((text, name) -> assertThat(search(text)).as(text).containsExactly(name));
		assertThat(search("name=shop")).isEmpty();
		assertThat(this.page.text(".empty")).contains("No member has the name shop.");
		assertThat(search("constructor=x")).isEmpty();
		assertThat(this.page.text(".empty")).contains("No member has the tag constructor=x.");
		assertThat(search("status=Alive")).containsExactly("shop-1", "shop-10");
	}

	@Test
	void aCorrectSearchWithoutAResultIsNotExplainedAsAMistake() {
		this.stub.show(List.of(member("shop-1", "alive", Map.of("zone", "a")), member("shop-2", "left", Map.of())));
		open("#members");
		this.page.awaitTexts(MEMBER_NAMES, "shop-1", "shop-2");
		String none = "No member has the status failed.";
		String apart = "The terms match different members.";
		Map.of("failed", none, "zone=a Failed", none, "Status=FAILED", none, "shop-1 left", apart, "zone=a status=left",
				apart, "alive broken", "Each word must be a status, or part of a name, an address or a tag.")
			.forEach((text, explanation) -> {
				assertThat(search(text)).as(text).isEmpty();
				assertThat(this.page.text(".empty")).as(text).isEqualTo("No member matches. " + explanation);
			});
	}

	@ParameterizedTest
	@CsvSource({ "members, tbody a.name", "map, .dot.failed rect" })
	void aClickSurvivesAnUpdateWhileTheButtonIsDown(String view, String target) {
		this.stub.show(List.of(member("shop-1", "alive", Map.of()), member("shop-2", "failed", Map.of())));
		open("#" + view);
		// on a busy machine, this banner would move the target
		this.page.call("() => document.querySelector('#freshness').style.display = 'none'");
		this.page.call("() => { window.now = Date.now(); Date.now = () => now; }");
		this.page.pressMouse(target);
		this.page.call("() => import('./freshness.js').then(({changed}) => { now += 1000; changed(); })");
		this.page.releaseMouse();
		assertThat(this.page.fragment()).isEqualTo("#members/shop-2");
		this.page.awaitText(".detail h2", "shop-2");
	}

	@Test
	void aButtonThatStaysDownDoesNotStopTheUpdates() {
		this.stub.showMembers(1);
		this.stub.jobsModule = false;
		open("#members");
		this.page.pressMouse(MEMBER_NAMES);
		this.stub.showMembers(2);
		this.page.awaitTexts(MEMBER_NAMES, "shop-1", "shop-2");
	}

	@Test
	void theExplanationOfOldDataStaysInViewOnAScrolledPage() {
		this.stub.showMembers(40);
		open("#members");
		this.page.resize(OperatorPage.PHONE);
		this.page.call("() => scrollTo(0, 600)");
		this.stub.running = new CompletableFuture<>();
		this.page.awaitText("#freshness", "This page shows what shop-1 reported");
		for (int width : List.of(OperatorPage.PHONE, OperatorPage.DESKTOP)) {
			this.page.assertFits("frozen-and-scrolled", width);
			assertThat(this.page.call("""
					() => {
						scrollTo(0, 600);
						const {x, y, width, height} = document.querySelector('#freshness').getBoundingClientRect();
						return scrollY > 200 && document.elementFromPoint(x + width / 2, y + height / 2)?.id;
					}""").asString("")).as("at %d", width).isEqualTo("freshness");
		}
	}

	@Test
	void aViewWithoutDataSaysThatTheMemberCannotBeReached() {
		this.stub.showMembers(2);
		this.stub.broken = "clusterdiagnosis";
		open("#members");
		this.stub.close();
		this.page.awaitTexts("#connection", "Disconnected");
		for (String view : List.of("Services", "Keys")) {
			this.page.showView(view);
			assertThat(this.page.text("main")).contains("Nothing could be loaded.").doesNotContain("Asking");
			this.page.assertFits("disconnected-" + view);
		}
		this.page.showView("Diagnosis");
		assertThat(this.page.text("main")).contains("Nothing could be loaded.");
	}

	@Test
	void membersThatAreNotLoadedAreNotCountedAsNone() {
		this.stub.showMembers(2);
		this.stub.broken = "cluster";
		this.page = OperatorPage.open(browser, this.stub.port(), "#members");
		this.page.awaitText("#freshness", "status 500");
		this.page.awaitText("main", "Nothing could be loaded.");
		assertThat(this.page.text("main")).doesNotContain("0 all");
		this.stub.broken = "";
		this.page.awaitTexts(".chip", "2 all", "2 alive");
		assertThat(this.page.texts(".empty")).isEmpty();
	}

	@Test
	void aFirstSightIsNotShownAsAChange() {
		this.stub.show(List.of(member("shop-1", "alive", Map.of()), member("shop-2", "alive", Map.of())));
		this.stub.history.add("discovered", "shop-2", null, "10.20.0.3:7946");
		open("#members/shop-2");
		this.page.awaitText(".detail", "First seen", "Was first seen");
		eventually(() -> assertThat(this.page.texts("td.since").getLast()).startsWith("first seen"));

		this.stub.history.add("recovered", "shop-2", null, "10.20.0.3:7946");
		eventually(() -> assertThat(this.page.text("td.since")).doesNotContain("first seen"));
	}

	@Test
	void aStallIsShownWithItsDuration() {
		this.stub.showMembers(2);
		for (int millis : List.of(52104, 1200, 340)) {
			this.stub.history.add("stalled", "shop-1", null, "This member was stalled for " + millis + " ms");
		}
		open("#timeline?q=stalled");
		this.page.awaitText(".events", "shop-1 was stalled");
		assertThat(this.page.text(".what")).containsSubsequence("for 340 ms", "for 1 s", "for 52 s");
		this.page.showView("Overview");
		this.page.awaitText(".events", "shop-1 was stalled");
		assertThat(this.page.text(".events")).contains("for 340 ms", "for 52 s").doesNotContain("for 1 s");
		this.page.activate(".events a", "shop-1");
		this.page.awaitText(".detail .events", "Was stalled for 52 s", "Was stalled for 340 ms");
	}

	@Test
	void aTabThatReturnsDoesNotShowOldDataAsHealthy() {
		this.stub.findings = false;
		this.stub.showMembers(2);
		open("");
		this.page.awaitTexts("#health", "Members healthy");
		this.stub.running = new CompletableFuture<>();
		assertThat(this.page.call("""
				() => {
					const now = Date.now;
					for (const hidden of [true, false]) {
						Object.defineProperty(document, 'hidden', {value: hidden, configurable: true});
						Date.now = () => now() + (hidden ? 0 : 60000);
						document.dispatchEvent(new Event('visibilitychange'));
					}
					return `${document.querySelector('#health').textContent} ${document.body.className}`;
				}""").asString()).isEqualTo("Checking stale");
		this.stub.running.complete(true);
		this.page.awaitTexts("#health", "Members healthy");
	}

	@Test
	void aSelectionSurvivesAnUpdateOfItsRow() {
		this.stub.showMembers(3);
		open("#members");
		this.page.awaitText(".members", "10.20.0.4:7946");
		this.page.call("() => getSelection().selectAllChildren(document.querySelector('td.address'))");
		this.stub.show(List.of(ConsoleStub.member("shop-1", "alive", false, 1),
				ConsoleStub.member("shop-3", "alive", false, 3)));
		this.page.awaitTexts(MEMBER_NAMES, "shop-1", "shop-3");
		assertThat(this.page.call("() => `${getSelection()}`").asString()).isEqualTo("10.20.0.4:7946");
	}

	@Test
	void aPhoneShowsTheSearchOnlyWithItsList() {
		this.stub.showMembers(3);
		open("#members/shop-2");
		assertThat(this.page.texts(SEARCH)).hasSize(1);
		this.page.resize(OperatorPage.PHONE);
		assertThat(this.page.texts(SEARCH + ", .chip")).isEmpty();
		this.page.activate(".close", "");
		eventually(() -> assertThat(this.page.texts(SEARCH)).hasSize(1));
	}

	@Test
	void aPhoneShowsTheHeadingOfEachBarOfAKey() {
		this.stub.showMembers(5);
		open("#keys");
		this.page.awaitText("main", "4 of 5");
		String labels = """
				() => [...document.querySelectorAll('tbody tr:first-child td')]
					.map((it) => getComputedStyle(it, '::before').content).join()""";
		assertThat(this.page.call(labels).asString()).isEqualTo("none,none");
		this.page.assertFits("keys", OperatorPage.DESKTOP, 800, 320, OperatorPage.PHONE);
		assertThat(this.page.call(labels).asString())
			.isEqualTo("\"Members that have it\",\"Members that encrypt with it\"");
	}

	@Test
	void theDiagnosisCallsAFingerprintAFingerprint() {
		this.stub.showMembers(3);
		this.stub.findings = false;
		open("#diagnosis");
		this.page.awaitText("main", "This member");
		this.page.resize(OperatorPage.PHONE);
		this.page.call("() => document.querySelector('[aria-label=\"This member\"]').scrollIntoView()");
		this.page.assertFits("fingerprints");
		assertThat(this.page.texts("[aria-label='This member'] tr")).contains("Key fingerprints 5f3a9c01",
				"Cluster name fingerprint 4e8d3260");
	}

	@Test
	void eventsGetTheirDateWhenTheDayEnds() {
		this.stub.showMembers(2);
		open("#timeline");
		this.page.awaitText(".events", "shop-2 joined");
		this.stub.clockOffset = Duration.ofDays(1);
		eventually(() -> assertThat(this.page.texts("time")).hasSize(2).allMatch((time) -> time.contains(" ")));
		this.page.type(SEARCH, this.page.texts("time").getFirst());
		this.page.awaitText(".events", "shop-2 joined");
	}

	@Test
	void aNameCannotReverseTheTextAroundIt() {
		this.stub.show(List.of(member("shop-1", "alive", Map.of()), member("a\u202eb", "failed", Map.of())));
		open("");
		this.page.awaitText(".verdict", "a<U+202E>b has failed.");
		assertThat(this.page.call("() => document.body.innerHTML").asString()).doesNotContain("\u202e");
		this.page.activate("main a.name", "202E");
		this.page.activate(".detail button", "Remove");
		this.page.awaitText("#dialog-text", "a<U+202E>b");
		this.page.confirm();
		eventually(() -> assertThat(this.stub.changes).singleElement().asString().contains("name=a\u202eb"));
	}

	@Test
	void aLostQuorumIsNotExplainedWithNumbersThatSuffice() {
		this.stub.showMembers(2);
		this.stub.jobsModule = false;
		this.stub.sections.putAll(Map.of("quorum", new QuorumDescriptor("lost", 3, 1), "jobs", List.of()));
		open("");
		this.page.awaitText(".tile.critical", "Lost", "was paused");
		assertThat(this.page.text("main")).doesNotContain("1 required");
	}

	@Test
	void theSecondsOfAQueryAreAWholeNumberBelowTheTimeoutOfAProxy() {
		this.stub.showMembers(2);
		open("#messages");
		Map.of("50", true, "60", false).forEach((seconds, valid) -> {
			this.page.type("[type=number]", seconds);
			assertThat(this.page.call("() => document.activeElement.validity.valid").asBoolean()).as(seconds)
				.isEqualTo(valid);
		});
		this.page.type("[type=number]", "2.0");
		this.page.prepareQuery("load", "");
		this.page.confirm();
		eventually(() -> assertThat(this.stub.changes).singleElement().asString().contains("\"timeout\":\"2s\""));
	}

	private void open(String fragment) {
		this.page = OperatorPage.open(browser, this.stub.port(), fragment);
		this.page.awaitTexts("#connection", "Live");
		this.page.awaitTexts("#self", "shop-1");
		eventually(() -> assertThat(this.page.text("#health")).isNotEqualTo("Checking"));
	}

	private List<String> search(String text) {
		this.page.call("""
				(selector, text) => Object.assign(document.querySelector(selector), {value: text})
					.dispatchEvent(new Event('input'))""", SEARCH, text);
		return this.page.texts(MEMBER_NAMES);
	}

	private static MemberDescriptor member(String name, String status, Map<String, String> tags) {
		return new MemberDescriptor(name, "10.20.0.3:7946", status, Instant.now().toString(), tags, null, null, null,
				null, null, null, null);
	}

}
