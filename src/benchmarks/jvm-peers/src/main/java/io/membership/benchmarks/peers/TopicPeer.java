package io.membership.benchmarks.peers;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;

import io.membership.benchmarks.Measurement;
import io.membership.benchmarks.cluster.BenchmarkMember;
import io.membership.benchmarks.cluster.CountingTransports;
import io.membership.benchmarks.cluster.Reports;
import io.membership.benchmarks.cluster.Traffic;
import io.membership.bus.internal.MessageChannel;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import org.jspecify.annotations.Nullable;

/**
 * The transport of remote events without Spring and JSON: like the other libraries, it
 * takes byte arrays from an application thread and passes them to a listener on another.
 */
final class TopicPeer extends ChannelsPeer {

	/** Each member has its own event loop, as it does in an application. */
	private final CountingTransports transports = new CountingTransports(
			(options) -> new NettyTransportFactory().bind(options));

	@Override
	public String name() {
		return Measurement.IMPL + "-topic";
	}

	@Override
	public BenchmarkMember member(Reports cluster, int index) {
		return new Member(cluster, index);
	}

	@Override
	public Traffic traffic() {
		return this.transports.traffic();
	}

	private final class Member extends TcpMember implements MessageChannel.Receiver {

		private final Cluster member;

		private volatile @Nullable MessageChannel channel;

		private Member(Reports cluster, int index) {
			super(cluster, index);
			MemberlistConfig config = MemberlistConfig.lan(address())
				.withNetwork(
						(network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(port()));
			this.member = InternalCluster.create(ClusterConfig.of(config), TopicPeer.this.transports);
		}

		@Override
		void connect() throws IOException {
			count(this.member);
			this.member.subscribe(this::happened);
			this.member.start();
			MessageChannel opened = MessageChannel.open("benchmark", this.member, this);
			opened.resume();
			this.channel = opened;
			if (port() != TcpPeer.port(0)) {
				this.member.join(List.of(TcpPeer.address(TcpPeer.port(0))), true).join();
			}
		}

		private void happened(SerfEvent event) {
			if (event instanceof SerfEvent.MembersChanged change) {
				switch (change.type()) {
					case JOINED -> change.members().forEach((joined) -> joined());
					case LEFT, FAILED -> change.members().forEach((gone) -> gone(gone.name()));
					default -> {
						// does not change the number of members
					}
				}
			}
		}

		@Override
		public void onMessage(String sender, byte[] content) {
			arrived(content);
		}

		@Override
		public void onMessagesLost(String sender, long count) {
			// the scenario counts the broadcasts that do not arrive
		}

		@Override
		void disconnect() {
			this.member.leave().join();
		}

		@Override
		protected void shutdown() {
			this.member.memberlist().shutdown();
		}

		@Override
		protected void broadcast(long id, byte[] message) {
			Objects.requireNonNull(this.channel).send(message);
		}

	}

}
