package io.membership.console.internal.web;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.console.internal.actuate.ClusterConsoleEndpoint.EndpointDescriptor;
import io.membership.spring.internal.actuate.ClusterKeysEndpoint.Rotation;
import io.membership.testing.BrowserTab;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * What all views share: the freshness of the data, the URL, the tag syntax and the focus.
 */
@RequiresProgram("chromium")
class PageStateTests extends BrowserTestSupport {

	@AutoClose
	private final ConsoleStub stub = new ConsoleStub();

	@Test
	void aFrozenMemberIsReportedWithTheAgeOfItsDataUntilItContinues() {
		this.stub.findings = false;
		try (BrowserTab page = open(2, "overview")) {
			awaitText(page, "#health", "Members healthy");
			this.stub.running = new CompletableFuture<>();
			awaitText(page, "#freshness", "does not answer. This page shows what shop-1 reported");
			assertThat(texts(page, "#health, #connection")).containsExactly("No connection", "Disconnected");
			screenshot(page, "frozen.png");
			this.stub.running.complete(true);
			awaitText(page, "#health", "Members healthy");
			page.await("document.querySelector('#freshness').hidden");
		}
	}

	@Test
	void aRestartDropsTheDataOfTheEarlierRun() {
		try (BrowserTab page = open(3, "diagnosis")) {
			awaitText(page, "main", "1 finding");
			this.stub.findings = false;
			this.stub.restart(2);
			awaitText(page, "main", "No problem found");
			awaitText(page, "#health", "Members healthy");
			page.evaluate("location.hash = 'timeline'");
			awaitText(page, "main", "has been watching since");
			eventually(() -> assertThat(texts(page, ".events .name")).containsExactly("shop-2", "shop-1"));
		}
	}

	@Test
	void aViewThatCannotBeReloadedIsMarkedAsOldAndRecovers() {
		try (BrowserTab page = open(3, "keys")) {
			awaitText(page, "main", "2 of 3 members answered.as of");
			this.stub.broken = "clusterkeys";
			click(page, "main button");
			awaitText(page, "#freshness", "status 500. This page shows what shop-1 reported");
			this.stub.showMembers(4);
			this.stub.broken = "";
			awaitText(page, "main", "3 of 4 members answered.");
			page.await("document.querySelector('#freshness').hidden");
		}
	}

	@Test
	void anEndpointThatBecomesReadOnlyExplainsItself() {
		try (BrowserTab page = open(2, "messages")) {
			submit(page, "[placeholder=deploy]", "deploy");
			this.stub.endpoints.put("cluster", new EndpointDescriptor("cluster", List.of("GET")));
			click(page, "#dialog-yes");
			awaitText(page, ".notice", "management.endpoint.cluster.access=unrestricted");
			awaitText(page, "main", "management.endpoint.cluster.access=unrestricted");
		}
	}

	@Test
	void agesFollowTheClockOfTheMember() {
		this.stub.clockOffset = Duration.ofHours(5);
		try (BrowserTab page = open(2, "members")) {
			assertThat(texts(page, "td.since")).containsExactly("5 h ago", "5 h ago");
		}
	}

	@Test
	void theUrlHoldsTheSearchTheFilterTheOrderAndTheOpenMember() {
		String fragment;
		try (BrowserTab page = open(9, "members")) {
			type(page, "[type=search]", "role=shop");
			click(page, ".chip.alive");
			click(page, "th.name button");
			click(page, "th.name button");
			click(page, "tbody a");
			awaitText(page, ".detail h2", "shop-8");
			fragment = page.evaluate("location.hash").asString();
			assertThat(fragment).isEqualTo("#members/shop-8?q=role%3Dshop&status=alive&sort=-name");
			page.evaluate("history.go(-2)");
			awaitText(page, "tbody a", "shop-1");
		}
		try (BrowserTab page = open(9, fragment.substring(1))) {
			assertThat(texts(page, "tbody a.name")).containsExactly("shop-8", "shop-7", "shop-4", "shop-2", "shop-1");
			assertThat(page.evaluate("document.querySelector('[type=search]').value").asString())
				.isEqualTo("role=shop");
			awaitText(page, ".detail h2", "shop-8");
		}
	}

	@Test
	void theTimelineIsSearchedByTheWordsThatItShows() {
		try (BrowserTab page = open(5, "timeline?q=did+not+answer&group=suspicion+events")) {
			awaitText(page, ".events", "shop-5 did not answer");
			assertThat(texts(page, ".chip[aria-pressed=true]")).containsExactly("1 suspicion events");
		}
	}

	@Test
	void noLinkBreaksThePage() {
		this.stub.serf = false;
		this.stub.endpoints.remove("clusterservices");
		try (BrowserTab page = open(2, "services")) {
			awaitText(page, "main", "needs membership-discovery");
			follow(page, "timeline", "needs membership.protocol=serf");
			follow(page, "constructor", "no such view");
			follow(page, "members/100%", "shop-1 knows no member with this name");
			follow(page, "members/shop-2?sort=x&status=y&page=-3&q=%", "No member matches");
		}
	}

	@Test
	void tagsMatchExactlyAndCanBeCombined() {
		try (BrowserTab page = open(9, "members")) {
			assertThat(search(page, "zone=eu-central-1")).isEmpty();
			assertThat(search(page, " zone = eu-central-1b ")).containsExactly("shop-1", "shop-4", "shop-7");
			assertThat(search(page, "role=shop version =2026.11.0")).containsExactly("shop-4", "shop-8");
			assertThat(search(page, "role=shop,version=\"2026.11.0\" OP-8")).containsExactly("shop-8");
			assertThat(page
				.evaluate(
						"""
								import('./tags.js').then(({parseTags}) => JSON.stringify(parseTags('a=x,y, b=  c = "1 2",d=e=f').tags))
								""")
				.asString()).isEqualTo("[[\"a\",\"x,y\"],[\"b\",\"\"],[\"c\",\"1 2\"],[\"d\",\"e=f\"]]");
		}
	}

	@Test
	void aQueryCountsItsReceiversAndNamesThoseThatDidNotRespond() {
		this.stub.unreachable = "shop-4";
		try (BrowserTab page = open(7, "messages")) {
			submit(page, "[placeholder=load]", "  ");
			submit(page, "[placeholder=deploy]", "  ");
			for (String invalid : List.of("zone", "zone=a zone=b", "roles=a,b")) {
				type(page, "[placeholder^=zone]", invalid);
				submit(page, "[placeholder=load]", "load");
			}
			assertThat(page.evaluate("document.querySelector('#dialog').open").asBoolean()).isFalse();
			type(page, "[placeholder^=zone]", "zone = eu-central-1b  role=shop");
			submit(page, "[placeholder=load]", "load");
			awaitText(page, "#dialog-text", "3 of 6 live members match zone=eu-central-1b and role=shop");
			click(page, "#dialog-yes");
			awaitText(page, "main", "1 did not respond");
			awaitText(page, ".answers li", "shop-4did not respond");
			assertThat(this.stub.changes).singleElement().asString().contains("\"zone=eu-central-1b,role=shop\"");
		}
	}

	@Test
	void aStoppedRotationKeepsItsKeyAndCanNameTheMembersThatAreGone() {
		String key = "document.querySelector('[type=password]').value";
		this.stub.rotation = new Rotation(false, "INSTALL", "1 member has failed", List.of("shop-3"), List.of());
		try (BrowserTab page = open(3, "keys")) {
			awaitText(page, "main", "members answered");
			submit(page, "[type=password]", "a2V5");
			click(page, "#dialog-yes");
			awaitText(page, "#notices", "The rotation stopped");
			assertThat(page.evaluate(key).asString()).isEqualTo("a2V5");
			click(page, ".steps a");
			awaitText(page, ".detail h2", "shop-3");
			follow(page, "keys", "members answered");
			assertThat(page.evaluate(key).asString()).isEqualTo("a2V5");

			this.stub.rotation = new Rotation(true, "REMOVE", null, List.of(), List.of());
			submit(page, "[placeholder^=node]", "shop-3");
			click(page, "#dialog-yes");
			awaitText(page, "#notices", "The key was rotated.");
			assertThat(this.stub.changes).hasSize(2)
				.last()
				.asString()
				.endsWith("{\"key\":\"a2V5\",\"gone\":\"shop-3\"}");
			assertThat(page.evaluate(key).asString()).isEmpty();
		}
	}

	@Test
	void aLongNameFitsOnAPhoneInEachView() {
		String name = "n".repeat(200);
		this.stub.show(List.of(ConsoleStub.member(ConsoleStub.SELF, "alive", false, 1),
				ConsoleStub.member(name, "alive", false, 2)));
		this.stub.history.add("query", name, name, null);
		try (BrowserTab page = browser.open(this.stub.address() + "#messages", 390, 800, "light")) {
			submit(page, "[placeholder=load]", name);
			assertThat(page.evaluate("document.querySelector('#dialog').scrollWidth").asInt()).isLessThan(390);
			click(page, "#dialog-yes");
			for (String view : List.of("messages", "overview", "members", "members/" + name, "timeline", "services",
					"keys", "diagnosis")) {
				follow(page, view, name);
				screenshot(page, "long-" + view.split("/")[0] + ".png");
				assertThat(page.evaluate("document.scrollingElement.scrollWidth").asInt()).as(view).isEqualTo(390);
			}
		}
	}

	@Test
	void theFocusStaysInPlace() {
		try (BrowserTab page = open(3, "members")) {
			enter(page, ".chip.failed");
			awaitFocus(page, ".chip.failed[aria-pressed=true]");
			enter(page, "tbody a");
			awaitFocus(page, ".detail");
			page.press("Escape");
			awaitFocus(page, "tbody a[href*=shop-3]");
			page.press("Enter");
			enter(page, ".detail .danger");
			enter(page, "#dialog-yes");
			awaitText(page, "#notices", "was removed");
			this.stub.showMembers(2);
			awaitText(page, ".detail", "knows no member");
			awaitFocus(page, ".detail");
			enter(page, ".close");
			awaitFocus(page, "[type=search]");
			follow(page, "diagnosis", "1 finding");
			page.await("document.querySelector('.toolbar button').ariaDisabled === 'false'");
			this.stub.findings = false;
			enter(page, ".toolbar button");
			awaitText(page, "main", "No problem found");
			awaitFocus(page, ".toolbar button");
		}
	}

	private BrowserTab open(int members, String fragment) {
		this.stub.showMembers(members);
		BrowserTab page = browser.open(this.stub.address() + "#" + fragment, 1280, 900, "light");
		page.await("document.title.startsWith('shop-1')");
		return page;
	}

	private static void follow(BrowserTab page, String fragment, String text) {
		page.evaluate("location.hash = '" + fragment + "'; new Promise(requestAnimationFrame)");
		awaitText(page, "main", text);
	}

	private static List<String> search(BrowserTab page, String text) {
		type(page, "[type=search]", text);
		return texts(page, "tbody a.name");
	}

	private static void type(BrowserTab page, String selector, String text) {
		with(page, selector, "it.value = '" + text + "'; it.dispatchEvent(new Event('input'))");
	}

	private static void submit(BrowserTab page, String selector, String text) {
		type(page, selector, text);
		with(page, selector, "it.form.requestSubmit()");
	}

	private static void click(BrowserTab page, String selector) {
		with(page, selector, "it.click()");
	}

	private static void enter(BrowserTab page, String selector) {
		with(page, selector, "it.focus()");
		page.press("Enter");
	}

	private static void with(BrowserTab page, String selector, String statements) {
		page.await("document.querySelector('" + selector + "')?.checkVisibility()");
		page.evaluate("{ const it = document.querySelector('" + selector + "'); " + statements + " }");
	}

	private static List<String> texts(BrowserTab page, String selector) {
		return page.evaluate("[...document.querySelectorAll('" + selector + "')].map((it) => it.textContent)")
			.valueStream()
			.map(JsonNode::asString)
			.toList();
	}

	private static void awaitFocus(BrowserTab page, String selector) {
		page.await("document.activeElement.matches('" + selector + "')");
	}

}
