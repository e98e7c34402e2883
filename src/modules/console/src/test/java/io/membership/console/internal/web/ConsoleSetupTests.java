package io.membership.console.internal.web;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.TransportFactory;
import io.membership.jobs.OnOwner;
import io.membership.testing.RequiresProgram;
import io.membership.testing.SerfAgent;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

import static io.membership.console.internal.web.OperatorPage.MEMBER_NAMES;
import static io.membership.console.internal.web.OperatorPage.SEARCH;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** The console in a browser, with different kinds of applications and clusters. */
@Tag("slow")
@RequiresProgram("chromium")
class ConsoleSetupTests extends BrowserTestSupport {

	private static final String JOB_ROWS = "[aria-label=Jobs] tbody tr";

	@RegisterExtension
	private final TestApplications applications = TestApplications.of()
		.withWebServer()
		.withProperties("spring.application.name=shop", "server.shutdown=immediate",
				"management.endpoints.web.exposure.include=cluster,clusterconsole,clusterdiagnosis,clusterkeys",
				"management.endpoints.access.default=unrestricted");

	private final TestApplications open = this.applications.withSources(OpenApplication.class);

	private final PlainMembers members = new PlainMembers();

	@AfterEach
	void stopTheMembers() {
		this.members.close();
	}

	@Test
	void aWebFluxApplicationShowsAJoinAFailureAndARemovalInOrder() throws IOException {
		ConfigurableApplicationContext shop = this.open
			.withBuilder((builder) -> builder.web(WebApplicationType.REACTIVE))
			.start("shop-1");
		try (OperatorPage page = open(shop, "#members")) {
			page.awaitTexts("#connection", "Live");
			Cluster other = this.members.start("shop-2", address(shop), (config) -> config);
			page.awaitTexts(MEMBER_NAMES, "shop-1", "shop-2");
			other.shutdown();
			page.awaitText(".members tbody", "shop-2 failed");
			page.activate(MEMBER_NAMES, "shop-2");
			page.awaitText(".detail", "Remove");
			page.assertFits("webflux-member");
			page.activate(".detail button", "Remove");
			page.confirm();
			page.awaitText("#notices", "shop-2 was removed.");
			page.awaitTexts(".detail button");
			assertThat(page.focused()).doesNotStartWith("body");
			page.showView("Timeline");
			eventually(() -> assertThat(page.text(".events")).containsSubsequence("shop-2 was removed", "shop-2 failed",
					"shop-2 joined"));
			page.assertFits("webflux-timeline");
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void anOperatorLogsInPublishesAnEventAndIsAskedToLogInAfterTheSessionHasEnded(WebApplicationType type) {
		ConfigurableApplicationContext shop = this.applications
			.withSources((type == WebApplicationType.SERVLET) ? ServletLogin.class : ReactiveLogin.class)
			.withBuilder((builder) -> builder.web(type))
			.start("shop-1", "spring.security.user.password=secret");
		try (OperatorPage page = open(shop, "")) {
			page.type("#username", "user");
			page.type("#password", "secret");
			page.press("Enter");
			page.awaitTexts("#connection", "Live");
			page.showView("Queries");
			page.publishEvent("deploy");
			page.awaitText(".events", "deploy was published");

			page.call("""
					async () => {
						const [, token] = (await (await fetch('/logout')).text()).match(/name="_csrf".*value="(.*?)"/);
						await fetch('/logout', {method: 'POST', body: new URLSearchParams({_csrf: token})});
					}""");
			page.awaitText("body", "log in");
			assertThat(page.text("header.top")).doesNotContain("Live", "healthy");
			page.assertFits("logged-out-" + type.name().toLowerCase(Locale.ROOT));
		}
	}

	@Test
	void theJobsPanelFollowsAJobToItsNextOwner() {
		ConfigurableApplicationContext shop = this.open.withSources(Reports.class).start("shop-1");
		ConfigurableApplicationContext other = this.open.withSources(Reports.class).start("shop-2");
		try (OperatorPage page = open(shop, "")) {
			page.awaitText(JOB_ROWS, "shop/report", "shop/cleanup", "shop/invoices", "shop-2");
			page.assertFits("jobs");
			other.close();
			page.awaitTexts(JOB_ROWS + " td", "shop-1", "shop-1", "shop-1");
			page.awaitText("[aria-label='Recent changes']", "shop-2 left");
		}
	}

	@Test
	void anOpenDiagnosisFollowsTheLossOfASeed() {
		ConfigurableApplicationContext seed = this.open.start("seed");
		try (OperatorPage page = open(this.open.start("shop-1"), "#diagnosis")) {
			page.awaitText("[aria-label=Seeds] .badge.passing", "ms");
			seed.close();
			page.awaitTexts("[aria-label=Seeds] .badge", "no answer", "no answer");
			page.assertFits("lost-seed");
		}
	}

	@Test
	void aPartitionTakesTheQuorumAndTheJobsUntilItHeals() throws IOException {
		AtomicBoolean cutOff = new AtomicBoolean();
		TransportFactory transports = blocking((to) -> cutOff.get());
		ConfigurableApplicationContext shop = this.open.withSources(Reports.class)
			.withInitializer((context) -> context.registerBean(TransportFactory.class, () -> transports))
			.start("shop-1", "membership.quorum.size=2", "membership.quorum.grace=2s");
		InetSocketAddress shopAddress = shop.getBean(Cluster.class).memberlist().localMember().address();
		for (String name : List.of("stock-1", "stock-2")) {
			this.members.start(name, address(shop), (config) -> config,
					blocking((to) -> cutOff.get() && to.equals(shopAddress)));
		}
		try (OperatorPage page = open(shop, "")) {
			page.awaitTexts(JOB_ROWS + " td", "shop-1", "shop-1", "shop-1");
			cutOff.set(true);
			page.awaitText(".verdict", "Quorum lost", "stock-1, stock-2 have failed");
			page.awaitTexts(JOB_ROWS + " td", "no owner", "no owner", "no owner");
			assertThat(page.text(".tiles")).contains("1 of 3 alive").doesNotContain("of 2 agree", "of 3 agree");
			page.assertFits("partition");

			cutOff.set(false);
			page.awaitText(".tiles", "3 of 3 alive", "Present");
			page.awaitTexts(JOB_ROWS + " td", "shop-1", "shop-1", "shop-1");
			page.showView("Timeline");
			eventually(() -> assertThat(page.text(".events")).containsSubsequence("The quorum is present",
					"The quorum is lost"));
			page.assertFits("partition-healed");
		}
	}

	@Test
	@RequiresProgram("serf")
	void aSerfAgentIsListedAndAnswersQueriesButIsNotCompared(@TempDir Path folder) {
		ConfigurableApplicationContext shop = this.open.start("shop-1");
		try (SerfAgent agent = new SerfAgent(folder, "agent",
				Map.of("start_join", List.of(address(shop)), "tags", Map.of("role", "db")));
				OperatorPage page = open(shop, "")) {
			agent.start();
			page.awaitText(".tiles", "2 of 2 alive", "1 Serf agent not compared");
			page.awaitTexts("#health", "Members healthy");
			page.assertFits("serf-agent");
			page.showView("Queries");
			page.type("[type=number]", "10");
			page.prepareQuery("load", "role=db");
			page.confirm();
			page.awaitText(".answers", "load of agent");
			page.publishEvent("deploy");
			eventually(() -> assertThat(agent.receivedEvents()).contains("deploy"));
			page.assertFits("serf-agent-query");
			agent.process().allowExit();
			agent.serf().run("leave");
			page.showView("Timeline");
			page.awaitText(".events", "agent left");
		}
	}

	@Test
	void fiveHundredMembersArePagedAndSearched() throws IOException {
		ConfigurableApplicationContext shop = this.open.start("shop-1");
		for (int number = 2; number <= 500; number++) {
			Map<String, String> tags = Map.of("zone", "eu-" + number % 20);
			this.members.start("shop-" + number, address(shop), (config) -> quiet(config).withTags(tags));
		}
		try (OperatorPage page = open(shop, "")) {
			page.awaitText(".tiles", "500 of 500 alive", "agree");
			page.assertFits("500-overview");
			page.showView("Members");
			page.awaitText(".pager", "1\u2013100 of 500");
			page.activate(".pager button", "Next");
			page.awaitText(".pager", "101\u2013200 of 500");
			assertThat(page.texts(MEMBER_NAMES)).hasSize(100).startsWith("shop-101");
			page.assertFits("500-members");
			page.type(SEARCH, "zone=eu-1");
			eventually(() -> assertThat(page.texts(MEMBER_NAMES)).hasSize(24).startsWith("shop-21", "shop-41"));
			page.showView("Queries");
			page.type("[type=number]", "10");
			assertThat(page.prepareQuery("load", "zone=eu-1")).startsWith("24 of 500");
			page.confirm();
			page.awaitText("main [role=status]", "24 received it.");
			assertThat(page.texts(".answers a")).hasSize(24).startsWith("shop-21", "shop-41");
			page.assertFits("500-query");
		}
	}

	private static OperatorPage open(ConfigurableApplicationContext application, String fragment) {
		return OperatorPage.open(browser, TestApplications.httpPort(application), fragment);
	}

	private static String address(ConfigurableApplicationContext application) {
		return PlainMembers.address(application.getBean(Cluster.class));
	}

	/** Makes a member only respond, so that one JVM can run hundreds. */
	private static ClusterConfig quiet(ClusterConfig config) {
		Duration never = Duration.ofHours(1);
		return config.withMemberlist((memberlist) -> memberlist
			.withGossip((gossip) -> gossip.withInterval(never).withImmediate(false).withDirect(false))
			.withProbe((probe) -> probe.withInterval(never).withExitWatch(false))
			.withPushPull((pushPull) -> pushPull.withInterval(never)));
	}

	/** Returns real sockets that cannot reach the addresses that match. */
	private static TransportFactory blocking(Predicate<InetSocketAddress> unreachable) {
		return (options) -> {
			Transport transport = NettyTransportFactory.shared().bind(options);
			InvocationHandler filter = (proxy, method, arguments) -> {
				if (arguments == null || Arrays.stream(arguments)
					.noneMatch((it) -> it instanceof InetSocketAddress to && unreachable.test(to))) {
					return method.invoke(transport, arguments);
				}
				Object callback = arguments[arguments.length - 1];
				if (callback instanceof Transport.ExchangeCallback exchange) {
					transport.runtime().execute(() -> exchange.failed(new NoRouteToHostException()));
				}
				else if (callback instanceof Transport.LinkTransfer transfer) {
					transport.runtime().execute(() -> transfer.failed(new NoRouteToHostException()));
				}
				return null;
			};
			return (Transport) Proxy.newProxyInstance(Transport.class.getClassLoader(),
					new Class<?>[] { Transport.class }, filter);
		};
	}

	@EnableScheduling
	static class Reports {

		@OnOwner("report")
		@Scheduled(cron = "@yearly")
		void report() {
		}

		@OnOwner("cleanup")
		@Scheduled(cron = "@yearly")
		void cleanup() {
		}

		@OnOwner("invoices")
		@Scheduled(cron = "@yearly")
		void invoices() {
		}

	}

	@EnableAutoConfiguration
	static class ServletLogin {

		@Bean
		SecurityFilterChain login(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.formLogin(Customizer.withDefaults())
				.build();
		}

	}

	@EnableAutoConfiguration
	@EnableWebFluxSecurity
	static class ReactiveLogin {

		@Bean
		SecurityWebFilterChain login(ServerHttpSecurity http) {
			return http.authorizeExchange((exchanges) -> exchanges.anyExchange().authenticated())
				.formLogin(Customizer.withDefaults())
				.build();
		}

	}

}
