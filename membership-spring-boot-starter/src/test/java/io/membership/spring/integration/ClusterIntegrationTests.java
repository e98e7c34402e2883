package io.membership.spring.integration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import io.membership.MemberStatus;
import io.membership.gossip.Broadcast;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.spring.event.MemberLeftEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.spring.event.MemberlistMessageEvent;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Real applications that form a cluster of memberlist on the loopback interface. */
@ExtendWith(OutputCaptureExtension.class)
class ClusterIntegrationTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.protocol=memberlist",
				"membership.transport.tcp-timeout=1m");

	@Test
	void twoApplicationsSeeEachOtherTalkAndLeaveCleanly() {
		ConfigurableApplicationContext first = this.applications.start("first", "membership.metadata=role=web");
		ConfigurableApplicationContext second = this.applications.start("second");
		Memberlist one = first.getBean(Memberlist.class);
		Memberlist two = second.getBean(Memberlist.class);
		await("the members").until(() -> one.gossipMembers().size() == 2 && two.gossipMembers().size() == 2);
		assertThat(two.gossipMember("first")).get().extracting(Member::metadataAsText).isEqualTo("role=web");
		assertThat(two.members()).contains(two.member("first").orElseThrow());
		eventually(
				() -> assertThat(names(first, MemberJoinedEvent.class)).containsExactlyInAnyOrder("first", "second"));
		eventually(
				() -> assertThat(names(second, MemberJoinedEvent.class)).containsExactlyInAnyOrder("first", "second"));

		one.updateMetadata("role=batch".getBytes()).join();
		eventually(() -> assertThat(names(second, MemberUpdatedEvent.class)).contains("first"));

		one.broadcast(Broadcast.unique("hello".getBytes()));
		two.sendReliable(one.localMember(), "direct".getBytes()).join();
		eventually(() -> assertThat(messages(second)).contains("hello"));
		eventually(() -> assertThat(messages(first)).contains("direct"));

		second.close();
		eventually(() -> assertThat(names(first, MemberLeftEvent.class)).containsExactly("second"));
		assertThat(names(first, MemberFailedEvent.class)).isEmpty();
		assertThat(one.count(MemberStatus.LEFT)).isOne();
		assertThat(two.isRunning()).isFalse();
	}

	@Test
	void encryptedApplicationsSeeEachOther() {
		String key = "membership.encryption.keys=MDEyMzQ1Njc4OWFiY2RlZg==";
		ConfigurableApplicationContext first = this.applications.start("first", key);
		ConfigurableApplicationContext stranger = this.applications.start("stranger", "membership.wait-for-join=0s");
		ConfigurableApplicationContext second = this.applications.start("second", key, "membership.wait-for-join=2m");
		assertThat(second.getBean(Memberlist.class).gossipMembers()).hasSize(2);
		assertThat(stranger.getBean(Memberlist.class).gossipMembers()).hasSize(1);
	}

	@Test
	void unreachableSeedsDoNotFailStartup() {
		ConfigurableApplicationContext alone = this.applications.start("alone",
				"membership.join=127.0.0.1:1,no.such.host.invalid", "membership.encryption.required=false");
		assertThat(alone.getBean(Memberlist.class).isRunning()).isTrue();
	}

	@Tag("ci")
	@Test
	@Verifies("members-slow-application")
	void aListenerThatBlocksCausesNoFalseFailure() {
		ConfigurableApplicationContext first = this.applications.start("first");
		CountDownLatch unblock = new CountDownLatch(1);
		CountDownLatch blocked = new CountDownLatch(1);
		TestApplications blocking = this.applications
			.withInitializer((context) -> context.addApplicationListener((event) -> {
				if (event instanceof MemberEvent) {
					blocked.countDown();
					Eventually.blockUntil(unblock, "the test to release the listener");
				}
			}));
		ConfigurableApplicationContext second = blocking.start("second");
		awaitLatch(blocked, "the listener to be called");
		Memberlist one = first.getBean(Memberlist.class);
		await("the members").until(() -> one.gossipMembers().size() == 2);
		awaitProbes(one, second.getBean(Memberlist.class));
		assertThat(names(first, MemberFailedEvent.class)).isEmpty();
		assertThat(one.count(MemberStatus.ALIVE)).isEqualTo(2);
		assertThat(second.getBean(Memberlist.class).count(MemberStatus.ALIVE)).isEqualTo(2);
		unblock.countDown();
	}

	@Test
	@Tag("slow")
	void aQuietClusterLogsAFewLinesAndThenNothing(CapturedOutput output) {
		ConfigurableApplicationContext first = this.applications.start("first");
		ConfigurableApplicationContext second = this.applications.start("second");
		await("the members").until(() -> second.getBean(Memberlist.class).gossipMembers().size() == 2
				&& first.getBean(Memberlist.class).gossipMembers().size() == 2);
		long before = lines(output);
		assertThat(before).isLessThan(20);
		awaitProbes(first.getBean(Memberlist.class), second.getBean(Memberlist.class));
		assertThat(lines(output) - before).isLessThanOrEqualTo(2);
		assertThat(output).doesNotContain("not encrypted");
	}

	/** Several rounds of probing, in which each is asked by the other. */
	private static void awaitProbes(Memberlist... members) {
		long[] before = Arrays.stream(members)
			.mapToLong((member) -> InternalMemberlist.of(member).metrics().probes(ProbeOutcome.DIRECT))
			.toArray();
		await("three probes by each member").until(() -> IntStream.range(0, members.length)
			.allMatch((i) -> InternalMemberlist.of(members[i]).metrics().probes(ProbeOutcome.DIRECT) >= before[i] + 3));
	}

	private static long lines(CapturedOutput output) {
		return Arrays.stream(output.getAll().split("\n"))
			.filter((line) -> line.contains(" INFO ") || line.contains(" WARN ") || line.contains(" ERROR "))
			.filter((line) -> line.contains("i.m.") || line.contains("io.membership"))
			.count();
	}

	private static List<String> names(ConfigurableApplicationContext context, Class<? extends MemberEvent> type) {
		Application application = context.getBean(Application.class);
		synchronized (application.events) {
			return application.events.stream()
				.filter(type::isInstance)
				.map((event) -> event.getMember().name())
				.toList();
		}
	}

	private static List<String> messages(ConfigurableApplicationContext context) {
		return List.copyOf(context.getBean(Application.class).messages);
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Application {

		final List<MemberEvent> events = Collections.synchronizedList(new ArrayList<>());

		final List<String> messages = Collections.synchronizedList(new ArrayList<>());

		@EventListener
		void on(MemberEvent event) {
			this.events.add(event);
		}

		@EventListener
		void on(MemberlistMessageEvent event) {
			this.messages.add(event.getText());
		}

	}

}
