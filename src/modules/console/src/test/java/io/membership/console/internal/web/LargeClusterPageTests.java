package io.membership.console.internal.web;

import java.util.List;

import io.membership.testing.BrowserTab;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Counts the elements and the requests of a console that shows 1,000 members. */
@RequiresProgram("chromium")
class LargeClusterPageTests extends BrowserTestSupport {

	private static final String LIST = "/actuator/cluster?member=shop-1";

	private static final String SUMMARY = "/actuator/cluster?status=leaving&member=shop-1";

	@AutoClose
	private final ConsoleStub stub = new ConsoleStub();

	@Test
	void eachViewDrawsOnePageOfMembers() {
		this.stub.instances = 1000;
		try (BrowserTab page = open("members")) {
			assertOnePage(page, "overview", "[aria-label=Members] tbody tr");
			assertOnePage(page, "map", ".dot:not(.self)");
			assertOnePage(page, "services", "td.actions");
			page.evaluate("location.hash = 'messages'");
			type(page, "[placeholder=load]", "load");
			page.evaluate(
					"document.querySelector('main form').requestSubmit(); document.querySelector('#dialog-yes').click()");
			assertOnePage(page, "messages", ".answers li");
			assertOnePage(page, "members", ".members tbody tr");

			page.evaluate("document.querySelector('.pager button:last-child').click()");
			assertThat(page.evaluate("document.querySelector('tbody a').text").asString()).isEqualTo("shop-703");
			type(page, "[type=search]", "shop-1000");
			assertThat(page.evaluate("document.querySelector('tbody a').text").asString()).isEqualTo("shop-1000");
		}
	}

	@Test
	void onlyChangesReloadTheListAndTheirStatusIsShownBeforehand() {
		try (BrowserTab page = open("timeline")) {
			receive(page, "event", "after-the-history");
			stopTheClock(page);
			assertThat(requestsAfter(page, 600)).containsExactly(LIST);

			receive(page, "query", "shop-asking");
			assertThat(requestsAfter(page, 30)).containsExactly(SUMMARY);
			assertThat(requestsAfter(page, 30)).containsExactly(LIST);

			receive(page, "joined", "shop-new");
			this.stub.history.add("failed", "shop-2", null, "10.20.0.3:7946");
			page.evaluate("location.hash = 'members'");
			page.await("document.querySelector('tbody tr')?.textContent.startsWith('shop-2failed')");
			assertThat(page.evaluate("document.querySelector('.chip').textContent").asString()).isEqualTo("1001 all");
			assertThat(requestsAfter(page, 5)).containsExactly(SUMMARY);
			assertThat(requestsAfter(page, 2)).containsExactly(LIST);
		}
	}

	private BrowserTab open(String view) {
		this.stub.showMembers(1000);
		BrowserTab page = browser.open(this.stub.address() + "#" + view, 1280, 900, "light");
		page.await("document.title.startsWith('shop-1')");
		return page;
	}

	private void receive(BrowserTab page, String kind, String member) {
		this.stub.history.add(kind, member, null, "10.20.9.9:7946");
		page.await("document.querySelector('.events').textContent.includes('" + member + "')");
	}

	/** Takes over the page's clock just after a reload, when no request is running. */
	private static void stopTheClock(BrowserTab page) {
		page.evaluate("""
				Promise.all([import('./store.js'), import('./freshness.js')])
				.then(([{store, refreshSoon}, {onChange}]) => new Promise((resolve) => {
					Object.assign(window, {store, now: Date.now(), requests: []});
					Date.now = () => now;
					const send = fetch;
					window.fetch = (url, options) => {
						if (/cluster($|[?])/.test(url)) {
							requests.push(url);
							window.before = store.cluster;
						}
						return send(url, options);
					};
					onChange(() => requests.length && store.cluster !== before && resolve(requests.length));
					refreshSoon();
				})).then(() => requests.splice(0))
				""");
	}

	/**
	 * Advances the clock, and returns the requests for the cluster since the last call.
	 */
	private static List<String> requestsAfter(BrowserTab page, int seconds) {
		page.evaluate("now += " + seconds * 1000);
		page.await("requests.length > 0 && store.cluster !== before");
		return page.evaluate("requests.splice(0)").valueStream().map(JsonNode::asString).toList();
	}

	private static void assertOnePage(BrowserTab page, String view, String selector) {
		String count = "document.querySelectorAll('" + selector + "').length";
		page.evaluate("location.hash = '" + view + "'");
		page.await(count + " > 0");
		assertThat(page.evaluate(count).asInt()).as(view).isEqualTo(100);
	}

	private static void type(BrowserTab page, String selector, String text) {
		String field = "document.querySelector('" + selector + "')";
		page.await(field + " !== null");
		page.evaluate(field + ".value = '" + text + "'; " + field + ".dispatchEvent(new Event('input'))");
	}

}
