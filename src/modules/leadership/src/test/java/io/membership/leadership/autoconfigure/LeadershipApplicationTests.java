package io.membership.leadership.autoconfigure;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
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

	@TempDir
	Path directory;

	@Test
	@Tag("slow")
	void oneApplicationLeadsAndAnotherTakesOverWhenItStops() {
		List<ConfigurableApplicationContext> running = new ArrayList<>();
		try {
			running.add(run("one", "--" + Applications.VOTERS));
			String join = "--membership.join=127.0.0.1:" + port(running.get(0));
			running.add(run("two", join, "--" + Applications.VOTERS));
			running.add(run("three", join, "--" + Applications.VOTERS));
			running.add(run("client", join));
			ConfigurableApplicationContext first = leader(running);
			await("its work")
				.until(() -> first.getBean(Work.class).runs() > 0 && first.getBean(Work.class).heard().size() == 1);
			String name = name(first);
			for (ConfigurableApplicationContext context : running) {
				Leadership leadership = context.getBean(Leadership.class);
				assertThat(leadership.leader("reports", Consistency.CONSISTENT)).contains(name);
				assertThat(leadership.isLeader("reports")).isEqualTo(context == first);
				assertThat(context.getBean(Work.class).runs() > 0).isEqualTo(context == first);
			}
			long token = first.getBean(Leadership.class).token("reports").orElseThrow();
			Work work = first.getBean(Work.class);
			running.remove(first);
			first.close();
			assertThat(work.heard()).containsExactly("LeadershipGrantedEvent[reports, " + token + "]",
					"LeadershipRevokedEvent[reports, " + token + "]");
			ConfigurableApplicationContext second = leader(running);
			assertThat(second.getBean(Leadership.class).token("reports").orElseThrow()).isGreaterThan(token);
		}
		finally {
			running.forEach(ConfigurableApplicationContext::close);
		}
	}

	@Tag("ci")
	@Test
	void aChildContextIsACandidateForTheRolesOfItsBeansWhileItRuns() {
		String[] arguments = arguments("one", "--membership.leadership.voters=one");
		try (ConfigurableApplicationContext parent = new SpringApplicationBuilder(Plain.class)
			.web(WebApplicationType.NONE)
			.run(arguments)) {
			for (int i = 0; i < 2; i++) {
				ConfigurableApplicationContext child = new SpringApplicationBuilder(Application.class)
					.web(WebApplicationType.NONE)
					.parent(parent)
					.run(arguments);
				Work work = child.getBean(Work.class);
				await("the work of the child").until(() -> work.runs() > 0);
				assertThat(leads(child)).isTrue();
				child.close();
				assertThat(work.heard()).hasSize(2);
			}
		}
	}

	@Test
	@Tag("slow")
	void aVoterThatHasLostItsDirectoryIsReplaced() throws IOException {
		List<ConfigurableApplicationContext> running = new ArrayList<>();
		try {
			running.add(run("one", "--" + Applications.VOTERS));
			String join = "--membership.join=127.0.0.1:" + port(running.get(0));
			running.add(run("two", join, "--" + Applications.VOTERS));
			ConfigurableApplicationContext lost = run("three", join, "--" + Applications.VOTERS);
			running.add(lost);
			leader(running);
			await("three voters").until(() -> voters(running.get(0)).contains(lost.getBean(VoterRunner.class).id()));
			running.remove(lost);
			lost.close();
			FileSystemUtils.deleteRecursively(this.directory.resolve("three"));
			ConfigurableApplicationContext again = run("three", join, "--" + Applications.VOTERS);
			running.add(again);
			String id = again.getBean(VoterRunner.class).id();
			await("the new voter").until(() -> voters(running.get(0)).contains(id) && voters(again).contains(id));
			assertThat(voters(running.get(0))).hasSize(3);
			anOperatorMovesTheLeadership(running);
		}
		finally {
			running.forEach(ConfigurableApplicationContext::close);
		}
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

	@Test
	@Tag("slow")
	void tokensRiseInANewGroupWhileAMemberRemembersOne() throws IOException {
		try (Applications applications = new Applications(this.directory)) {
			ConfigurableApplicationContext first = applications.start("first", "membership.leadership.voters=first");
			await("the voter").until(() -> leadsVoters(first));
			// as if the clock of this voter were a year ahead
			long ahead = System.currentTimeMillis() + Duration.ofDays(365).toMillis();
			first.getBean(VoterConnection.class).send(new Command.Floor(ahead));
			ConfigurableApplicationContext client = applications.start("client");
			long token = await("a leader").until(applications::token, (value) -> value > ahead);
			assertThat(client.getBean(VoterConnection.class).read(Consistency.CONSISTENT).lastIssuedNumber())
				.isGreaterThanOrEqualTo(token);
			applications.stop(first);
			VoterConnection second = applications.start("second", "membership.leadership.voters=second")
				.getBean(VoterConnection.class);
			await("a higher token").ignoreExceptionsInstanceOf(IOException.class)
				.until(() -> second.read(Consistency.CONSISTENT)
					.locks()
					.stream()
					.anyMatch((lock) -> lock.token() > token));
		}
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

	private static int port(ConfigurableApplicationContext context) {
		return context.getBean(ClusterRuntime.class).node().memberlist().localMember().address().getPort();
	}

	private ConfigurableApplicationContext run(String name, String... further) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run(arguments(name, further));
	}

	private String[] arguments(String name, String... further) {
		List<String> arguments = new ArrayList<>(List.of("--membership.node-name=" + name,
				"--membership.bind-address=127.0.0.1", "--membership.bind-port=0", "--membership.profile=local",
				"--membership.leadership.port=0", "--membership.leadership.storage=" + this.directory.resolve(name),
				"--spring.main.banner-mode=off"));
		arguments.addAll(List.of(further));
		return arguments.toArray(String[]::new);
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
