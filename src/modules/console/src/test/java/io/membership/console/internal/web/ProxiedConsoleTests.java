package io.membership.console.internal.web;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import io.membership.console.internal.history.ClusterHistory;
import io.membership.console.internal.history.HistoryEntry;
import io.membership.console.internal.history.HistoryLifecycle;
import io.membership.spring.internal.actuate.MemberDescriptor;
import io.membership.testing.LoadBalancer;
import io.membership.testing.LoadBalancer.Unit;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** The console behind load balancers, and behind proxies that lose responses. */
@RequiresProgram("chromium")
class ProxiedConsoleTests extends BrowserTestSupport {

	private static final String HEARTBEAT = "GET /actuator/clusterconsole ";

	/**
	 * Makes the page's time pass eight times as fast until it moves, and records whether
	 * each read for another member has ended. The limit of 30 seconds never expires.
	 */
	private static final String HURRY_UNTIL_THE_MOVE = """
			() => {
				const [now, schedule, timeout, send] = [Date.now, setTimeout, AbortSignal.timeout, fetch];
				window.reads = [];
				const speed = () => reads.length ? 1 : 8;
				let [real, shown] = [now(), now()];
				Date.now = () => shown += (-real + (real = now())) * speed();
				window.setTimeout = (task, millis = 0, ...rest) => millis < 30000 && schedule(task, millis / speed(), ...rest);
				AbortSignal.timeout = (millis) => millis < 30000 ? timeout.call(AbortSignal, millis) : new AbortController().signal;
				window.fetch = (url, options) => {
					const read = /member=(?!shop-1)/.test(url) ? reads.push(false) : 0;
					return send(url, options).finally(() => read && (reads[read - 1] = true));
				};
			}""";

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(SessionApplication.class)
		.withWebServer()
		.withProperties("server.shutdown=immediate", "management.endpoints.web.exposure.include=cluster,clusterconsole",
				"management.endpoints.access.default=unrestricted");

	private final ConsoleStub own = new ConsoleStub();

	private final ConsoleStub second = new ConsoleStub("shop-2");

	private final ConsoleStub third = new ConsoleStub("shöp 4+%");

	private LoadBalancer balancer;

	private OperatorPage page;

	@AfterEach
	void closeThePageAndTheServers() throws IOException {
		this.page.close();
		this.balancer.close();
		List.of(this.own, this.second, this.third).forEach(ConsoleStub::close);
	}

	@ParameterizedTest
	@EnumSource(Unit.class)
	void thePageShowsOneMemberAndOnlyThatOneGetsItsOperations(Unit unit) {
		this.own.reason = "maintenance: a new kernel";
		this.own.check = "_node_maintenance";
		open(unit, "#overview");
		this.page.awaitText("#health", "Degraded");
		this.page.call("""
				() => new MutationObserver(() => (window.headers ??= new Set())
					.add(['#self', '#health'].map((it) => document.querySelector(it).textContent).join()))
					.observe(document.body, {subtree: true, childList: true})""");
		this.second.history.add("event", null, "elsewhere", null);
		this.balancer.route(this.own.port(), this.second.port(), this.third.port());
		eventually(() -> {
			// Refusals close the browser's connections. A new one can lead to the same
			// member again, and the page then keeps it and has no other member to report.
			this.page.call("() => Promise.all([1, 2, 3, 4, 5, 6].map((it) => fetch(`../cluster?member=none&${it}`)))");
			assertThat(this.page.text("#affinity")).contains("Several members answer");
		});

		this.page.showView("Services");
		for (int times = 1; times <= 3; times++) {
			this.page.activate("main button:not([aria-disabled=true])", "End member maintenance");
			this.page.confirm();
			int expected = times;
			eventually(() -> assertThat(this.own.changes).hasSize(expected));
		}
		this.page.awaitText("#notices", "The maintenance of shop-1 has ended.");
		this.page.showView("Queries");
		this.page.prepareQuery("load", "");
		this.page.confirm();
		this.page.awaitText("main", "1 answered, 3 received it");
		this.own.history.add("event", null, "here", null);
		this.page.awaitTexts(".events .name", "here");
		this.page.awaitText("#affinity", "Several members answer", "shop-1");
		this.page.awaitTexts("#connection", "Live");

		assertThat(this.page.texts(".answers a")).containsExactly("shop-1", "shop-2", "shop-3");
		assertThat(this.page.call("() => [...headers]").valueStream().map(JsonNode::asString)).isNotEmpty()
			.allMatch((header) -> header.startsWith("shop-1,") && !header.contains("healthy"));
		assertThat(this.own.changes).hasSize(4).allMatch((change) -> change.contains(" member=shop-1&"));
		assertThat(this.second.changes).isEmpty();
		assertThat(this.third.changes).isEmpty();
		this.page.assertFits("balanced");
	}

	@Test
	void thePageMovesOnlyWhenItsMemberIsGoneAndTakesNoOperationAlong() {
		open(Unit.REQUEST, "#messages");
		this.second.close();
		this.balancer.route(this.own.port(), this.second.port(), this.third.port());
		this.page.awaitText("#affinity", "Several members answer");
		this.page.prepareQuery("load", "");

		this.own.close();
		this.page.awaitText("#affinity", "shop-1 stopped answering", "shöp 4+%");
		this.page.awaitTexts("#self", "shöp 4+%");
		assertThat(this.page.texts("#dialog")).isEmpty();
		this.page.showView("Members");
		this.page.awaitTexts(OperatorPage.MEMBER_NAMES, "shop-1");
		assertThat(this.third.changes).isEmpty();
		this.page.assertFits("moved");
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void afterAMoveThePageDoesNotWaitForTheFrozenMember(int members) {
		List<ConsoleStub> all = List.of(this.own, this.second, this.third).subList(0, members);
		// a read of the diagnosis may take several seconds
		all.forEach((member) -> member.endpoints.remove("clusterdiagnosis"));
		open(Unit.REQUEST, "#members");
		this.balancer.route(all.stream().map(ConsoleStub::port).toArray(Integer[]::new));
		this.page.awaitText("#affinity", "Several members answer");
		this.own.running = new CompletableFuture<>();
		this.page.call(HURRY_UNTIL_THE_MOVE);

		this.page.awaitText("#affinity", "shop-1 stopped answering");
		eventually(() -> assertThat(this.page.call("() => reads.slice(0, 4)").valueStream())
			.as("whether the first reads after the move have ended")
			.map(JsonNode::asBoolean)
			.containsExactly(true, true, true, true));
		this.page.awaitText(OperatorPage.MEMBER_NAMES, "shop-1");
		eventually(() -> assertThat(this.page.texts("#freshness")).isEmpty());
		assertThat(this.page.text("#self")).isNotEqualTo("shop-1");
		if (members == 2) {
			assertThat(this.page.text("#affinity")).doesNotContain("Several");
			this.page.assertFits("moved-from-frozen");
		}
	}

	@Test
	void aSlowMemberThatAnswersAloneIsNotAskedAgain() {
		open(Unit.REQUEST, "#members");
		assertThat(attemptsWhileSlow(this.own)).isOne();
	}

	@Test
	void aSlowMemberThatHasAnsweredAloneSinceAMoveIsNotAskedAgain() {
		moveAndReadUntilPatient();
		assertThat(attemptsWhileSlow(this.second)).isOne();
	}

	/**
	 * A balancer of connections can lead to a frozen member after any number of reads.
	 */
	@Test
	void aTimeoutLongAfterAMoveEndsThePatienceAgain() {
		moveAndReadUntilPatient();
		assertThat(this.page
			.call("""
					async () => {
						const send = fetch;
						const limit = AbortSignal.timeout(10000);
						let attempts = 0;
						window.fetch = (url, options) => {
							if (!url.includes('clusterkeys') || ++attempts > 2) {
								return send(url, options);
							}
							// the first attempt has used up its time, and the second one hangs
							return attempts === 1 ? Promise.reject(new DOMException('No response', 'TimeoutError'))
								: new Promise((_, reject) => options.signal.onabort = () => reject(options.signal.reason));
						};
						const {get} = await import('./api.js');
						await Promise.race([get('clusterkeys', '', {}, 500), new Promise((resolve) => limit.onabort = resolve)]);
						return attempts;
					}""")
			.asInt()).isGreaterThan(2);
	}

	private void moveAndReadUntilPatient() {
		open(Unit.REQUEST, "#members");
		this.balancer.route(this.second.port());
		this.page.awaitTexts("#self", "shop-2");
		this.page.call("""
				async () => {
					const [{get}, {targets}] = await Promise.all([import('./api.js'), import('./affinity.js')]);
					for (let read = 0; read < 200 && targets() > 1; read++) {
						await get('clusterkeys');
					}
				}""");
	}

	private int attemptsWhileSlow(ConsoleStub member) {
		member.running = new CompletableFuture<>();
		this.page.call("""
				() => {
					const send = fetch;
					window.attempts = 0;
					window.fetch = (url, options) => {
						attempts += url.includes('clusterkeys');
						return send(url, options);
					};
					// asks for no patience, which applies only behind a balancer
					return import('./api.js').then(({get}) => {
						window.keys = get('clusterkeys', '', {}, 0);
						return new Promise((resolve) => setTimeout(resolve));
					});
				}""");
		member.running.complete(true);
		return this.page.call("() => keys.then(() => attempts)").asInt();
	}

	@Test
	void dataFromBeforeAnOutageIsNotShownAsHealthy() {
		// so many that the list is not due for a reload
		List<MemberDescriptor> members = new ArrayList<>(IntStream.rangeClosed(1, 300)
			.mapToObj((number) -> ConsoleStub.member("shop-" + number, "alive", false, number))
			.toList());
		this.own.findings = false;
		this.own.show(members);
		this.own.history = new ClusterHistory();
		this.balancer = new LoadBalancer(Unit.REQUEST, this.own.port());
		this.page = OperatorPage.open(browser, this.balancer.port(), "#map");
		this.page.awaitTexts("#health, #connection", "Members healthy", "Live");
		AtomicReference<String> passing = new AtomicReference<>("nothing");
		this.second.responding = new CompletableFuture<>();
		this.balancer.alterResponses((request, response) -> {
			// the events arrive last
			if (request.contains("/events")) {
				this.second.responding.join();
			}
			return request.startsWith(passing.get()) ? response : LoadBalancer.CLOSE;
		});
		this.page.awaitTexts("#health", "No connection");
		members.set(2, ConsoleStub.member("shop-3", "failed", false, 3));
		this.own.show(members);
		this.page
			.call("""
					() => new MutationObserver(() => (window.states ??= []).push(document.querySelector('#health').textContent))
						.observe(document.querySelector('#health'), {childList: true})""");

		passing.set(HEARTBEAT);
		eventually(() -> assertThat(this.page.text("#health")).isNotEqualTo("No connection"));
		passing.set("GET");
		this.page.awaitTexts("#health", "Degraded");
		assertThat(this.page.call("() => states").valueStream().map(JsonNode::asString))
			.doesNotContain("Members healthy");
	}

	@Test
	@Tag("slow")
	void anOperationReachesItsMemberIfEachMemberHasItsOwnSessions() {
		ConfigurableApplicationContext first = this.applications.startAlone("first");
		ConfigurableApplicationContext other = this.applications.startAlone("other");
		this.balancer = new LoadBalancer(Unit.REQUEST, TestApplications.httpPort(first));
		this.page = OperatorPage.open(browser, this.balancer.port(), "#messages");
		this.page.awaitTexts("#self", "first");
		this.balancer.route(TestApplications.httpPort(first), TestApplications.httpPort(other));

		this.page.publishEvent("deploy");
		this.page.awaitText(".notice", "deploy was published.");
		eventually(() -> assertThat(userEvents(first)).containsExactly("deploy"));
		assertThat(userEvents(other)).isEmpty();
	}

	@Test
	void anOperationThatIsBeingSentSaysSoAndCannotBeRepeated() {
		open(Unit.REQUEST, "#messages");
		this.own.responding = new CompletableFuture<>();
		this.page.publishEvent("deploy");
		this.page.awaitText("#notices", "Publishing deploy");
		this.page.showView("Members");
		this.page.showView("Queries");
		this.page.activate("main button[aria-disabled=true]", "Publish");
		assertThat(this.page.texts("#dialog")).isEmpty();

		this.own.responding.complete(true);
		this.page.awaitTexts("#notices > *", "deploy was published.");
		this.page.publishEvent("another");
		this.page.awaitText("#notices", "another was published.");
		assertThat(this.own.changes).hasSize(2);
	}

	@Test
	void anOperationWhoseResponseIsLostHasAnUnknownOutcome() {
		open(Unit.REQUEST, "#messages");
		List<String> losses = List.of("", "HTTP/1.1 504 Gateway Timeout\r\nContent-Length: 0\r\n\r\n",
				"HTTP/1.1 502 Bad Gateway\r\nContent-Type: application/json\r\nContent-Length: 13\r\n\r\n{\"error\":\"x\"}");
		for (String loss : losses) {
			this.balancer.alterResponses((request, response) -> !request.startsWith("POST") ? response
					: response.startsWith("HTTP") ? loss : "");
			this.page.publishEvent("deploy");
			this.page.awaitText(".notice", "Publishing deploy", "may have been carried out");
			assertThat(this.page.text(".notice")).contains("shop-1's own address");
			this.page.assertFits("unknown-outcome", OperatorPage.PHONE);
			this.page.activate(".notice button", "Dismiss");
		}
		this.page.activate("main button", "Publish");
		this.page.awaitText("#dialog-text", "previous attempt may have been carried out");
		this.page.press("Enter");
		this.page.awaitTexts("#dialog");
		assertThat(this.own.changes).hasSameSizeAs(losses);
	}

	@Test
	@Tag("slow")
	void anOperationThatTheBrowserResendsRunsOnce() {
		ConfigurableApplicationContext member = this.applications.startAlone("first");
		this.balancer = new LoadBalancer(Unit.CONNECTION, TestApplications.httpPort(member));
		AtomicBoolean cut = new AtomicBoolean();
		this.balancer.alterResponses((_,
				response) -> (response.startsWith("HTTP") && response.contains("\"bytes\":0") && !cut.getAndSet(true))
						? LoadBalancer.CLOSE : response);
		this.page = OperatorPage.open(browser, this.balancer.port(), "#messages");
		this.page.awaitTexts("#connection", "Live");

		this.page.publishEvent("deploy");
		this.page.awaitText(".notice", "deploy");
		assertThat(this.page.text(".notice")).contains("already received", "may have been carried out")
			.doesNotContain("own address");
		this.page.publishEvent("deploy");
		this.page.awaitText(".notice", "deploy was published.");
		eventually(() -> assertThat(userEvents(member)).containsExactly("deploy", "deploy"));
	}

	@Test
	void anOperationWhoseMemberDiesBeforeItRespondsHasAnUnknownOutcome() {
		open(Unit.CONNECTION, "#messages");
		this.own.responding = new CompletableFuture<>();
		this.page.publishEvent("deploy");
		eventually(() -> assertThat(this.own.changes).hasSize(1));
		this.balancer.route(this.second.port());
		this.balancer.alterResponses((_, response) -> response.contains(": shop-1") ? LoadBalancer.CLOSE : response);
		this.own.responding.complete(true);

		this.page.awaitText(".notice", ".");
		assertThat(this.page.text(".notice")).contains("may have been carried out", "shop-1's own address");
		assertThat(this.second.changes).isEmpty();
	}

	@Test
	@Tag("slow")
	void anOutageOfTheNetworkDoesNotMoveThePage() {
		open(Unit.REQUEST, "#members");
		AtomicBoolean answered = new AtomicBoolean();
		this.balancer.alterResponses((request, response) -> (request.startsWith(HEARTBEAT)
				&& response.contains(": shop-2") && !answered.getAndSet(true)) ? response : LoadBalancer.CLOSE);
		this.balancer.route(this.second.port());
		eventually(() -> assertThat(answered).isTrue());
		this.page.call("() => new Promise((resolve) => setTimeout(resolve, 6000))");

		// the first heartbeat that gets through reaches the other member
		this.balancer.alterResponses((request, response) -> {
			if (request.startsWith(HEARTBEAT)) {
				this.balancer.route(this.own.port());
				return response;
			}
			return LoadBalancer.CLOSE;
		});
		this.page.awaitText("#affinity", "shop-1");
		assertThat(this.page.text("#affinity")).doesNotContain("moved");
	}

	@Test
	@Tag("slow")
	void aHeartbeatThatMissesIsNoLossOfAMemberThatAnswersOtherRequests() {
		open(Unit.REQUEST, "#members");
		this.balancer.route(this.own.port(), this.second.port());
		this.page.awaitText("#affinity", "Several members answer");
		// as if each heartbeat met a frozen member
		this.balancer.alterResponses((request, response) -> {
			if (request.startsWith(HEARTBEAT)) {
				this.second.responding.join();
			}
			return response;
		});
		this.second.responding = new CompletableFuture<>();
		this.page.call("() => new Promise((resolve) => setTimeout(resolve, 9000))");
		assertThat(this.page.text("#connection")).isEqualTo("Live");
	}

	@Test
	void eventsArriveIfAProxySilentlyStopsForwardingTheStream() {
		open(Unit.REQUEST, "#timeline");
		this.balancer.alterResponses((request, response) -> request.contains("text/event-stream") ? "" : response);
		this.own.history.add("failed", "shop-2", null, "10.20.0.3:7946");
		this.page.awaitText(".events", "shop-2 failed");
		this.page.awaitText("#connection", "Updated every");
	}

	@Test
	void aHistoryThatIsUnavailableIsNotShownAsEmpty() {
		this.own.broken = "clusterconsole/events";
		this.own.showMembers(3);
		this.balancer = new LoadBalancer(Unit.REQUEST, this.own.port());
		this.balancer.alterResponses((request, response) -> request.contains("text/event-stream") ? "" : response);
		this.page = OperatorPage.open(browser, this.balancer.port(), "");
		for (String view : List.of("overview", "timeline", "messages", "members/shop-3")) {
			this.page.call("(view) => location.hash = view", view);
			this.page.awaitText("main", "The history is unavailable");
			assertThat(this.page.text("main")).doesNotContain("No events");
		}

		this.own.broken = "";
		this.page.awaitText(".detail .events", "Failed");
		assertThat(this.page.text("main")).doesNotContain("unavailable");
	}

	/** Opens the page of a member that knows of a failure, which the others do not. */
	private void open(Unit unit, String fragment) {
		this.own.showMembers(3);
		this.second.showMembers(2);
		this.third.showMembers(1);
		List.of(this.own, this.second, this.third).forEach((member) -> member.findings = false);
		this.third.jobsModule = false;
		this.balancer = new LoadBalancer(unit, this.own.port());
		this.page = OperatorPage.open(browser, this.balancer.port(), fragment);
		this.page.awaitTexts("#connection", "Live");
		this.page.awaitTexts("#self", "shop-1");
		assertThat(this.page.texts("#affinity")).isEmpty();
	}

	private static List<String> userEvents(ConfigurableApplicationContext application) {
		return application.getBean(HistoryLifecycle.class)
			.history()
			.entriesAfter(0)
			.stream()
			.filter((entry) -> entry.kind().equals("event"))
			.map(HistoryEntry::name)
			.toList();
	}

	/** Keeps its CSRF tokens in sessions, as Spring Security does by default. */
	@EnableAutoConfiguration
	static class SessionApplication {

		@Bean
		SecurityFilterChain withoutLogin(HttpSecurity http) {
			return http.build();
		}

	}

}
