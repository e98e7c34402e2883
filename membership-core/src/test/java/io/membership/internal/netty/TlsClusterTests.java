package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.Addresses;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.TlsEngines;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.testing.TestCertificates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** The largest supported cluster with TLS, in which all members are connected. */
@Tag("slow")
class TlsClusterTests {

	private static final int SIZE = 50;

	private final NettyTransportFactory transports = new NettyTransportFactory(2);

	private final List<Cluster> members = new ArrayList<>();

	private final Set<String> receivers = ConcurrentHashMap.newKeySet();

	private final Set<String> failed = ConcurrentHashMap.newKeySet();

	@AfterEach
	void close() {
		this.transports.close();
	}

	@Test
	void fiftyMembersJoinReceiveAnEventAndDetectACrash() throws IOException {
		TlsEngines engines = TestTls.engines(TestCertificates.MEMBER);
		Cluster seed = start(engines);
		while (this.members.size() < SIZE) {
			result(start(engines).join(List.of(Addresses.format(seed.memberlist().localMember().address())), true),
					"the join");
			awaitAlive();
		}
		seed.publish("hello", new byte[0], false);
		await("the event reaches all members").until(() -> this.receivers.size() == SIZE);
		Cluster crashed = this.members.remove(SIZE - 1);
		crashed.shutdown();
		awaitAlive();
		await("the failure is reported").until(() -> !this.failed.isEmpty());
		assertThat(this.failed).containsExactly(crashed.name());
	}

	private void awaitAlive() {
		await("all members agree").until(() -> this.members.stream()
			.allMatch((member) -> member.memberlist().count(MemberStatus.ALIVE) == this.members.size()));
	}

	private Cluster start(TlsEngines engines) throws IOException {
		MemberlistConfig config = MemberlistConfig.lan("member-" + this.members.size())
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			.withTransport((transport) -> transport.withTls(engines));
		Cluster member = InternalCluster.create(ClusterConfig.of(config), this.transports);
		member.subscribe((event) -> {
			if (event instanceof SerfEvent.User) {
				this.receivers.add(config.name());
			}
			else if (event instanceof SerfEvent.MembersChanged changed && changed.type() == MemberChange.FAILED) {
				changed.members().forEach((gone) -> this.failed.add(gone.name()));
			}
		});
		member.start();
		this.members.add(member);
		return member;
	}

}
