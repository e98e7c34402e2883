package io.membership.leadership.autoconfigure;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.leadership.Consistency;
import io.membership.leadership.LeaderElected;
import io.membership.leadership.Leadership;
import io.membership.leadership.LeadershipEvent;
import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.voter.VoterRunner;
import io.membership.spring.internal.context.ClusterRuntime;
import io.membership.testing.ExpectedError;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.FileSystemUtils;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Three applications that vote, and one that does not. */
class LeadershipApplicationTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of();

	@TempDir
	Path directory;

	@Test
	@Tag("slow")
	void oneApplicationLeadsAndAnotherTakesOverWhenItStops() {
		TestApplications members = instancesOf(Application.class);
		members.start("one", ReportsApplication.VOTERS);
		members.start("two", ReportsApplication.VOTERS);
		members.start("three", ReportsApplication.VOTERS);
		members.start("client");
		ConfigurableApplicationContext first = leader(members.running());
		await("its work")
			.until(() -> first.getBean(Work.class).runs() > 0 && first.getBean(Work.class).heard().size() == 1);
		String name = name(first);
		for (ConfigurableApplicationContext context : members.running()) {
			Leadership leadership = context.getBean(Leadership.class);
			assertThat(leadership.leader("reports", Consistency.CONSISTENT)).contains(name);
			assertThat(leadership.isLeader("reports")).isEqualTo(context == first);
			assertThat(context.getBean(Work.class).runs() > 0).isEqualTo(context == first);
		}
		long token = first.getBean(Leadership.class).token("reports").orElseThrow();
		Work work = first.getBean(Work.class);
		first.close();
		assertThat(work.heard()).containsExactly("LeadershipGrantedEvent[reports, " + token + "]",
				"LeadershipRevokedEvent[reports, " + token + "]");
		ConfigurableApplicationContext second = leader(members.running());
		assertThat(second.getBean(Leadership.class).token("reports").orElseThrow()).isGreaterThan(token);
	}

	@Tag("ci")
	@Test
	void aChildContextIsACandidateForTheRolesOfItsBeansWhileItRuns() {
		String voters = "membership.leadership.voters=one";
		ConfigurableApplicationContext parent = instancesOf(Plain.class).start("one", voters);
		for (int i = 0; i < 2; i++) {
			ConfigurableApplicationContext child = instancesOf(Application.class).withParent(parent)
				.startAlone("one", voters);
			Work work = child.getBean(Work.class);
			await("the work of the child").until(() -> work.runs() > 0);
			assertThat(leads(child)).isTrue();
			child.close();
			assertThat(work.heard()).hasSize(2);
		}
	}

	@Test
	@Tag("slow")
	void aVoterThatHasLostItsDirectoryIsReplaced() throws IOException {
		TestApplications members = instancesOf(Application.class);
		members.start("one", ReportsApplication.VOTERS);
		members.start("two", ReportsApplication.VOTERS);
		ConfigurableApplicationContext lost = members.start("three", ReportsApplication.VOTERS);
		leader(members.running());
		await("three voters").until(() -> voters(members.get("one")).contains(lost.getBean(VoterRunner.class).id()));
		lost.close();
		FileSystemUtils.deleteRecursively(this.directory.resolve("three"));
		ConfigurableApplicationContext again = members.start("three", ReportsApplication.VOTERS);
		String id = again.getBean(VoterRunner.class).id();
		await("the new voter").until(() -> voters(members.get("one")).contains(id) && voters(again).contains(id));
		assertThat(voters(members.get("one"))).hasSize(3);
		anOperatorMovesTheLeadership(members.running());
	}

	private static void anOperatorMovesTheLeadership(List<ConfigurableApplicationContext> running) {
		await("a leading voter").until(() -> running.stream().anyMatch(LeadershipApplicationTests::leadsVoters));
		ConfigurableApplicationContext target = running.get(leadsVoters(running.get(0)) ? 1 : 0);
		String id = target.getBean(VoterRunner.class).id();
		// A transfer fails while the voters change, or if a third voter wins the election
		await("the transfer").ignoreExceptionsInstanceOf(IOException.class).until(() -> {
			for (ConfigurableApplicationContext context : running) {
				if (context != target && leadsVoters(context)) {
					context.getBean(VoterRunner.class).transferLead(id);
				}
			}
			return leadsVoters(target);
		});
	}

	/**
	 * Either member can win the role. If the client does, and the new group forms within
	 * its lease, it reports that the voters have no record of the role.
	 */
	@Test
	@Tag("slow")
	@ExpectedError("no longer record the roles")
	void tokensRiseInANewGroupWhileAMemberRemembersOne() throws IOException {
		TestApplications members = instancesOf(ReportsApplication.class);
		ConfigurableApplicationContext first = members.start("first", "membership.leadership.voters=first");
		await("the voter").until(() -> leadsVoters(first));
		// as if the clock of this voter were a year ahead
		long ahead = System.currentTimeMillis() + Duration.ofDays(365).toMillis();
		first.getBean(VoterConnection.class).send(new Command.Floor(ahead));
		ConfigurableApplicationContext client = members.start("client");
		long token = await("a leader").until(() -> ReportsApplication.token(this.applications),
				(value) -> value > ahead);
		assertThat(client.getBean(VoterConnection.class).read(Consistency.CONSISTENT).lastIssuedNumber())
			.isGreaterThanOrEqualTo(token);
		first.close();
		VoterConnection second = members.start("second", "membership.leadership.voters=second")
			.getBean(VoterConnection.class);
		await("a higher token").ignoreExceptionsInstanceOf(IOException.class)
			.until(() -> second.read(Consistency.CONSISTENT).locks().stream().anyMatch((lock) -> lock.token() > token));
		// while the voter still runs, so that the client can release its role
		client.close();
	}

	private static boolean leadsVoters(ConfigurableApplicationContext context) {
		return context.getBean(VoterRunner.class).status().leading();
	}

	private static List<String> voters(ConfigurableApplicationContext context) {
		return context.getBean(VoterRunner.class).status().voters();
	}

	private static ConfigurableApplicationContext leader(List<ConfigurableApplicationContext> running) {
		await("a leader").until(() -> running.stream().anyMatch(LeadershipApplicationTests::leads));
		return running.stream().filter(LeadershipApplicationTests::leads).findFirst().orElseThrow();
	}

	private static boolean leads(ConfigurableApplicationContext context) {
		return context.getBean(Leadership.class).isLeader("reports");
	}

	private static String name(ConfigurableApplicationContext context) {
		return context.getBean(ClusterRuntime.class).node().memberlist().config().name();
	}

	private TestApplications instancesOf(Class<?> application) {
		return this.applications.withSources(application).withProperties(ReportsApplication.properties(this.directory));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Plain {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		@Bean
		Work work() {
			return new Work();
		}

	}

	/** Counts what this member does. */
	static class Work {

		private final AtomicInteger runs = new AtomicInteger();

		private final List<String> heard = new CopyOnWriteArrayList<>();

		@LeaderElected("reports")
		@Scheduled(fixedDelay = 20)
		void run() {
			this.runs.incrementAndGet();
		}

		@EventListener
		void hear(LeadershipEvent event) {
			this.heard.add(event.toString());
		}

		int runs() {
			return this.runs.get();
		}

		List<String> heard() {
			return this.heard;
		}

	}

}
