package io.membership.workload;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.membership.cluster.internal.AnnouncedTags;
import io.membership.gossip.Memberlist;
import io.membership.jobs.OnOwner;
import io.membership.jobs.Quorum;
import io.membership.testing.RequiresProgram;
import io.membership.testing.SerfAgent;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with all modules must not change its tags just after it has joined,
 * because a Serf agent then reports an update instead of the join.
 */
class FirstAnnouncementTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.remote-events.caches=stock", "membership.tags.role=shop");

	@Test
	@Tag("ci")
	void eachRunAnnouncesAllItsTagsInOneIncarnation() {
		ConfigurableApplicationContext context = this.applications.start("shop");
		Memberlist member = context.getBean(Memberlist.class);
		for (int run = 1; run <= 2; run++) {
			context.start();
			eventually(() -> assertThat(context.getBean(Quorum.class).isPresent()).isTrue());
			Map<String, String> tags = AnnouncedTags.decode(member.localMember());
			assertThat(tags).containsOnlyKeys("role", "_cache", "_ms", "_mscope");
			assertThat(AnnouncedTags.of(tags).runId()).isEqualTo(member.runId());
			assertThat(member.localMember().incarnation()).isEqualTo(run);
			context.stop();
		}
	}

	@Test
	@RequiresProgram("serf")
	void aSerfAgentRunsItsJoinHandlerForTenOfTenStarts(@TempDir Path folder) {
		Path events = folder.resolve("member-events");
		String handler = "member-join,member-update=sed \"s/^/$SERF_EVENT /\" >> '" + events + "'";
		try (SerfAgent agent = new SerfAgent(folder, "agent", Map.of("event_handlers", List.of(handler)))) {
			agent.start();
			for (int start = 1; start <= 10; start++) {
				String name = "shop-" + start;
				this.applications.startAlone(name, "membership.join=" + agent.address());
				eventually(() -> assertThat(events).content().contains(name + "\t"));
				assertThat(events).content()
					.containsPattern("member-join " + name + "\t(?=.*_cache=)(?=.*_ms=)")
					.doesNotContain("member-update");
			}
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	@EnableScheduling
	static class Application {

		@OnOwner("report")
		@Scheduled(fixedDelay = 1000)
		void report() {
		}

	}

}
