package io.membership.console.internal.web;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.cluster.Cluster;
import io.membership.testing.ApplicationProcess;
import io.membership.testing.Eventually;
import io.membership.testing.RequiresProgram;
import io.membership.testing.SerfAgent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.membership.console.internal.web.OperatorPage.MEMBER_NAMES;
import static io.membership.console.internal.web.OperatorPage.SEARCH;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The console of an application in a separate process, which the tests freeze and
 * restart. They share one cluster, and remove the members that they add.
 */
@RequiresProgram("chromium")
class RunningConsoleTests extends BrowserTestSupport {

	private static final String LONG_NAME = "w".repeat(200);

	private static final String PRESSED = ".chip[aria-pressed=true]";

	private static final PlainMembers members = new PlainMembers();

	private static final Map<String, Object> properties = new HashMap<>(Map.of("membership.node-name", "shop-1",
			"management.endpoints.access.default", "unrestricted", "management.endpoints.web.exposure.include",
			"cluster,clusterconsole,clusterdiagnosis,clusterkeys"));

	private static ApplicationProcess shop;

	private static Cluster seed;

	private OperatorPage page;

	@BeforeAll
	static void startTheCluster(@TempDir Path folder) throws IOException {
		shop = new ApplicationProcess(folder, "shop-1", OpenApplication.class.getName(),
				System.getProperty("java.class.path"), properties);
		shop.launch();
		shop.awaitReady();
		seed = join("db-1", Map.of("zone", "eu-1", "role", "db"));
		join("db-2", Map.of("zone", "eu-10", "role", "db"));
		join(LONG_NAME, Map.of("zone", "eu-1", "role", "web"));
		properties.put("membership.join", PlainMembers.address(seed));
	}

	@AfterAll
	static void stopTheCluster() {
		members.close();
		shop.close();
	}

	@AfterEach
	void closeThePage() {
		this.page.close();
	}

	@Test
	void aFrozenMemberIsNotShownAsLiveAndThePageSaysHowOldItsDataIs() {
		open("#members");
		this.page.focus(MEMBER_NAMES, "db-2");
		shop.process().signal("-STOP");
		try {
			eventually(
					() -> assertThat(this.page.text("#freshness")).containsPattern("what shop-1 reported \\d+ s ago"));
			this.page.awaitText("header.top", "No connection", "Disconnected");
			assertThat(this.page.texts(MEMBER_NAMES)).as("the last known members").hasSize(4);
			this.page.assertFits("frozen");
		}
		finally {
			shop.process().signal("-CONT");
		}
		this.page.awaitTexts("#connection", "Live");
		this.page.awaitTexts("#freshness");
		assertThat(this.page.focused()).isEqualTo("a db-2");
	}

	@Test
	void anOpenPageFollowsARestartAndDropsWhatTheEarlierRunSaid() {
		open("#messages");
		this.page.prepareQuery("earlier-run", "");
		this.page.confirm();
		this.page.awaitText("main", "earlier-run");
		this.page.showView("Diagnosis");
		this.page.awaitText("[aria-label='This member']", "shop-1");
		assertThat(this.page.text("main")).doesNotContain("localhost");

		properties.put("membership.join", PlainMembers.address(seed).replace("127.0.0.1", "localhost"));
		properties.put("management.endpoints.access.default", "read-only");
		try {
			restart();
			this.page.awaitText("[aria-label=Seeds]", "localhost");
			this.page.awaitTexts("#connection", "Live");
			assertThat(this.page.call("() => document.querySelector('#health').title").asString())
				.doesNotContain("The application does not answer");
			this.page.showView("Queries");
			this.page.awaitText("main", "does not permit changes");
			assertThat(this.page.text("main")).doesNotContain("earlier-run");
		}
		finally {
			properties.put("membership.join", PlainMembers.address(seed));
			properties.put("management.endpoints.access.default", "unrestricted");
			restart();
		}
		this.page.awaitText("main button", "Ask", "Publish");
	}

	@Test
	void aRestartedMemberDoesNotDenyAFailureThatItHasMissed() throws IOException {
		open("");
		Cluster doomed = join("doomed", Map.of());
		this.page.awaitText(".tiles", "5 of 5 alive");
		try {
			doomed.shutdown();
			this.page.awaitText(".verdict", "doomed has failed");
			restart();
			this.page.awaitTexts("#connection", "Live");
			this.page.awaitText(".tiles", "4 of 4 agree");
			this.page.awaitText(".verdict", "may not know of earlier failures");
			assertThat(this.page.text("main")).doesNotContain("No member has failed.", "Same member list everywhere");
			this.page.assertFits("restarted");
		}
		finally {
			forget("doomed");
		}
	}

	@Test
	@RequiresProgram("serf")
	void aQueryNamesAFrozenMember(@TempDir Path folder) {
		open("#messages");
		try (SerfAgent agent = new SerfAgent(folder, "frozen-agent",
				Map.of("start_join", List.of(shop.address()), "tags", Map.of("role", "db")))) {
			agent.start();
			this.page.showView("Members");
			// The page learns the tags of a new member after its name.
			this.page.type(SEARCH, "role=db");
			this.page.awaitTexts(MEMBER_NAMES, "db-1", "db-2", "frozen-agent");
			this.page.showView("Queries");
			this.page.prepareQuery("load", "role=db");
			agent.process().signal("-STOP");
			this.page.confirm();
			this.page.awaitText(".answers", "frozen-agent", "db-1", "db-2");
			assertThat(this.page.texts(".answers li")).contains("frozen-agent did not respond");
			this.page.assertFits("frozen-query");
		}
		finally {
			forget("frozen-agent");
		}
	}

	@Test
	void aReloadBackAndASharedLinkGiveTheSameListOfMembers() {
		open("#members");
		this.page.type(SEARCH, "role=db");
		this.page.activate(".chip", "alive");
		this.page.activate("th button", "Name");
		this.page.activate("th button", "Name");
		this.page.activate(MEMBER_NAMES, "db-1");
		Runnable sameList = () -> {
			this.page.awaitTexts(MEMBER_NAMES, "db-2", "db-1");
			this.page.awaitTexts(".detail h2", "db-1");
			this.page.awaitTexts(PRESSED, "2 alive");
			assertThat(this.page.value(SEARCH)).isEqualTo("role=db");
		};
		sameList.run();
		this.page.reload();
		sameList.run();
		this.page.showView("Overview");
		this.page.back();
		sameList.run();
		String link = this.page.fragment();
		this.page.close();
		open(link);
		sameList.run();
	}

	@Test
	void aReloadKeepsTheSearchAndTheFilterOfTheTimeline() {
		String name = "50% & more/less? #1";
		open("#timeline");
		shop.actuator().post("cluster/events", Map.of("name", name));
		this.page.type(SEARCH, name);
		this.page.activate(".chip", "messages");
		this.page.reload();
		this.page.awaitTexts(".events .what", name + " was published");
		this.page.awaitTexts(PRESSED, "1 messages");
		assertThat(this.page.value(SEARCH)).isEqualTo(name);
	}

	@ParameterizedTest
	@CsvSource({ "'#services', .locked, clusterservices", "'#constructor', .locked, view",
			"'#members/100%', .detail, knows no member", "'#members/nobody', .detail, knows no member",
			"'#members?sort=%&status=__proto__&page=-1', .members, db-1" })
	void noLinkBreaksThePage(String link, String selector, String text) {
		open(link);
		this.page.awaitText(selector, text);
		this.page.showView("Members");
		this.page.awaitText(MEMBER_NAMES, "db-1", "db-2");
	}

	@Test
	void tagsSelectTheSameMembersInTheSearchAndInAQuery() {
		open("#members");
		Map.of("zone=eu-1", List.of("db-1", LONG_NAME), " zone = eu-1 ", List.of("db-1", LONG_NAME),
				"zone=eu-1 role=db", List.of("db-1"), "role = db , zone=eu-10", List.of("db-2"))
			.forEach((tags, names) -> {
				this.page.showView("Members");
				this.page.type(SEARCH, tags);
				this.page.awaitTexts(MEMBER_NAMES, names.toArray(String[]::new));
				this.page.showView("Queries");
				// on a busy machine, an ack can miss the query's timeout
				eventually(() -> {
					assertThat(this.page.prepareQuery("load", tags))
						.startsWith(names.size() + " of 4 live members match");
					this.page.confirm();
					this.page.awaitText("main [role=status]", "Asked at");
					assertThat(this.page.text("main [role=status]")).contains(names.size() + " received it.");
				});
				assertThat(this.page.texts(".answers a")).as(tags).isEqualTo(names);
			});
	}

	@Test
	void longNamesFitEveryView() {
		open("#messages");
		this.page.prepareQuery("q".repeat(200), "role=web");
		this.page.assertFits("long-confirmation");
		this.page.confirm();
		this.page.awaitText(".answers", LONG_NAME);
		this.page.assertFits("long-query");
		for (String view : List.of("Overview", "Timeline", "Members")) {
			this.page.showView(view);
			this.page.awaitText("main", LONG_NAME);
			this.page.assertFits("long-" + view);
		}
		this.page.activate(MEMBER_NAMES, LONG_NAME);
		this.page.awaitTexts(".detail h2", LONG_NAME);
		this.page.assertFits("long-member");
	}

	@Test
	void theFocusStaysOnAFilterAndOnTryAgain() {
		open("#members");
		this.page.activate(".chip", "alive");
		this.page.awaitText(PRESSED, "alive");
		assertThat(this.page.focused()).startsWith("button").endsWith("alive");
		this.page.showView("Diagnosis");
		this.page.awaitText("main", "This member");
		this.page.activate("main button", "Try again");
		eventually(() -> assertThat(this.page.text("main")).doesNotContain("Trying"));
		assertThat(this.page.focused()).isEqualTo("button Try again");
	}

	@Test
	void escapeClosesTheDetailsAndReturnsToTheirMember() {
		open("#members");
		this.page.activate(MEMBER_NAMES, "db-2");
		this.page.awaitTexts(".detail h2", "db-2");
		this.page.press("Escape");
		this.page.awaitTexts(".detail h2");
		assertThat(this.page.focused()).isEqualTo("a db-2");
	}

	private void open(String fragment) {
		this.page = OperatorPage.open(browser, shop.httpPort(), fragment);
		this.page.awaitTexts("#connection", "Live");
		this.page.awaitTexts("#self", "shop-1");
	}

	private static Cluster join(String name, Map<String, String> tags) throws IOException {
		return members.start(name, shop.address(), (config) -> config.withTags(tags));
	}

	private void restart() {
		shop.kill();
		try {
			eventually(() -> assertThat(this.page.text("#connection")).isNotEqualTo("Live"));
		}
		finally {
			shop.start();
		}
		eventually(() -> assertThat(shop.actuator().get("cluster").path("counts").path("alive").asInt()).isEqualTo(4));
	}

	private static void forget(String name) {
		eventually(() -> assertThat(seed.member(name)).hasValueSatisfying((it) -> assertThat(it.hasFailed()).isTrue()));
		Eventually.result(seed.forceLeave(name, true), "the removal of " + name);
		eventually(() -> assertThat(shop.actuator().get("cluster").path("members")).hasSize(4));
	}

}
