package io.membership.repository;

import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.autoconfigure.MembershipChannelsAutoConfiguration;
import io.membership.jobs.NoQuorumException;
import io.membership.jobs.Owners;
import io.membership.jobs.autoconfigure.MembershipJobsAutoConfiguration;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.DocumentExamples;
import io.membership.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Runs the examples that replace Hazelcast's or JGroups' coordinator and state transfer
 * in a cluster.
 */
@Tag("checks")
class MigrationExampleTests {

	private final List<AnnotationConfigApplicationContext> members = new ArrayList<>();

	@AfterEach
	void stop() {
		this.members.forEach(AnnotationConfigApplicationContext::close);
	}

	@Test
	void aNewMemberFetchesLargeStateAndFindsTheOldestMember(@TempDir Path classes) throws Exception {
		try (URLClassLoader loader = DocumentExamples.load(classes, "Coordinator", "BlockedAddresses")) {
			ApplicationContext old = start("old", "", loader);
			Owners owners = old.getBean(Owners.class);
			assertThatExceptionOfType(NoQuorumException.class).isThrownBy(() -> owners.awaitOldest(Duration.ZERO));
			old.getBean(ReplicatedState.class).merge(new byte[3 << 20]);
			ClusterMember oldest = old.getBean(ClusterTemplate.class).self();

			ApplicationContext added = start("added", Addresses.format(oldest.address()), loader);
			assertThat(added.getBean(ReplicatedState.class).snapshot().length).isEqualTo(3 << 20);
			assertThat(owners.awaitOldest(Eventually.TIMEOUT)).isEqualTo(oldest);
			assertThatIllegalStateException()
				.isThrownBy(() -> owners.withTags(Map.of("tier", "none")).awaitOldest(Duration.ZERO))
				.withMessageContaining("tier=none");
			await("the oldest member")
				.until(() -> added.getBean(Owners.class).oldest().filter(oldest::equals).isPresent());
			await("one coordinator").until(() -> isCoordinator(old) && !isCoordinator(added));
		}
	}

	private static boolean isCoordinator(ApplicationContext member) {
		return ReflectionTestUtils.invokeMethod(member.getBean("coordinator"), "isLocal");
	}

	private ApplicationContext start(String name, String seed, ClassLoader loader) throws ClassNotFoundException {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		this.members.add(context);
		TestPropertyValues
			.of("membership.node-name=" + name, "membership.join=" + seed, "membership.bind-address=127.0.0.1",
					"membership.bind-port=0", "membership.quorum.size=2", "membership.tags.app=orders")
			.applyTo(context);
		context.register(Application.class, loader.loadClass("Coordinator"), loader.loadClass("BlockedAddresses"));
		context.refresh();
		context.publishEvent(new ApplicationStartedEvent(new SpringApplication(), new String[0], context, null));
		return context;
	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipChannelsAutoConfiguration.class,
			MembershipJobsAutoConfiguration.class })
	static class Application {

	}

}
