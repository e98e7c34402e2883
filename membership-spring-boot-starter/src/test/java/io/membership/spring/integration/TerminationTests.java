package io.membership.spring.integration;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.Addresses;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Application processes that get a SIGTERM at different moments of their start, and what
 * another member sees of them.
 */
class TerminationTests {

	private static final String APPLICATION = "application";

	private static final String MEMBER_STARTED = "Cluster member application started";

	@TempDir
	private Path folder;

	private final List<MemberChange> seen = new CopyOnWriteArrayList<>();

	private final List<ApplicationProcess> processes = new ArrayList<>();

	private Cluster observer;

	@BeforeEach
	void startObserver() throws Exception {
		MemberlistConfig gossip = MemberlistConfig.local("observer")
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		this.observer = InternalCluster.create(ClusterConfig.of(gossip), NettyTransportFactory.shared());
		this.observer.subscribe((event) -> {
			if (event instanceof SerfEvent.MembersChanged change && !change.type().isSuspicion()
					&& change.members().stream().anyMatch((member) -> member.name().equals(APPLICATION))) {
				this.seen.add(change.type());
			}
		});
		this.observer.start();
	}

	@AfterEach
	void end() {
		this.processes.forEach(ApplicationProcess::close);
		this.observer.close();
	}

	@Test
	@Tag("slow")
	void anApplicationTerminatedBeforeItsMemberStartsIsNeverSeen() {
		ApplicationProcess application = launch(Map.of("hold", "bean"));
		await("the slow bean").until(() -> application.log().contains(HeldApplication.HELD));
		terminate(application);
		assertThat(application.log()).doesNotContain(MEMBER_STARTED);
		assertThat(this.seen).isEmpty();
	}

	@Test
	@Tag("ci")
	void anApplicationTerminatedWhileWaitingToJoinExitsImmediately() {
		ApplicationProcess application = launch(
				Map.of("membership.join", "127.0.0.1:1", "membership.wait-for-join", "1h"));
		await("the start of the member").until(() -> application.log().contains(MEMBER_STARTED));
		terminate(application);
	}

	@Test
	@Tag("ci")
	void anApplicationTerminatedBetweenTheJoinAndWebServerStartupLeaves() {
		ApplicationProcess application = launch(Map.of("hold", "lifecycle"));
		awaitJoin();
		await("the slow lifecycle").until(() -> application.log().contains(HeldApplication.HELD));
		terminate(application);
		assertLeft();
	}

	/** The process manager kills an application that does not end in time. */
	@Test
	@Tag("slow")
	void anApplicationLeavesImmediatelyEvenIfSomethingElseDelaysShutdown() {
		ApplicationProcess application = launch(Map.of("hold", "sleeping-lifecycle"));
		awaitJoin();
		await("the slow lifecycle").until(() -> application.log().contains(HeldApplication.HELD));
		application.process().terminate();
		assertLeft();
		assertThat(application.process().isAlive()).isTrue();
		application.kill();
		assertLeft();
	}

	@Test
	@Tag("slow")
	void anApplicationTerminatedRightAfterStartupLeaves() {
		ApplicationProcess application = launch(Map.of());
		application.awaitReady();
		awaitJoin();
		terminate(application);
		assertLeft();
		assertThat(application.log()).doesNotContain(" WARN ", " ERROR ");
	}

	private ApplicationProcess launch(Map<String, Object> properties) {
		Map<String, Object> all = new LinkedHashMap<>(Map.of("membership.node-name", APPLICATION, "membership.profile",
				"local", "membership.join", Addresses.format(this.observer.memberlist().localMember().address())));
		all.putAll(properties);
		ApplicationProcess application = new ApplicationProcess(this.folder, APPLICATION,
				HeldApplication.class.getName(), System.getProperty("java.class.path"), all);
		this.processes.add(application);
		application.launch();
		return application;
	}

	private static void terminate(ApplicationProcess application) {
		application.process().terminate();
		application.process().awaitExit();
	}

	private void awaitJoin() {
		await("the join").until(() -> this.observer.member(APPLICATION).isPresent());
	}

	private void assertLeft() {
		await("the leave").until(() -> this.observer.member(APPLICATION).orElseThrow().status() != MemberStatus.ALIVE
				&& !this.seen.isEmpty() && this.seen.get(this.seen.size() - 1) != MemberChange.JOINED);
		assertThat(this.seen).contains(MemberChange.LEFT).doesNotContain(MemberChange.FAILED);
	}

}
