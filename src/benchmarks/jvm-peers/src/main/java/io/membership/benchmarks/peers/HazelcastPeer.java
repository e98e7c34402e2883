package io.membership.benchmarks.peers;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.hazelcast.cluster.InitialMembershipEvent;
import com.hazelcast.cluster.InitialMembershipListener;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;
import com.hazelcast.topic.Message;
import com.hazelcast.topic.ReliableMessageListener;
import io.membership.benchmarks.cluster.BenchmarkMember;
import io.membership.benchmarks.cluster.Reports;
import org.jspecify.annotations.Nullable;

/**
 * Hazelcast's embedded members; a broadcast is a message of a topic or of a reliable
 * topic.
 */
final class HazelcastPeer extends TcpPeer {

	/** The default of 10 limits the throughput of a listener. */
	private static final int READ_BATCH = 100;

	private final boolean reliable;

	HazelcastPeer(boolean reliable) {
		super(HazelcastInstance.class);
		this.reliable = reliable;
	}

	@Override
	public String name() {
		return this.reliable ? super.name() + "-reliable" : super.name();
	}

	@Override
	public BenchmarkMember member(Reports cluster, int index) {
		return new HazelcastMember(cluster, index);
	}

	/** Returns the settings of a member on loopback that joins the first one. */
	static Config config(int firstPort, int port) {
		Config config = new Config(TcpPeer.address(port)).setClusterName("benchmark")
			.setProperty("hazelcast.phone.home.enabled", "false")
			.setProperty("hazelcast.logging.type", "none")
			.setProperty("hazelcast.socket.bind.any", "false");
		NetworkConfig network = config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
		network.getInterfaces().setEnabled(true).addInterface(host(port).getHostAddress());
		JoinConfig join = network.getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getTcpIpConfig().setEnabled(true).addMember(TcpPeer.address(firstPort));
		return config;
	}

	private final class HazelcastMember extends TcpMember implements InitialMembershipListener {

		private final Set<Member> members = ConcurrentHashMap.newKeySet();

		private volatile @Nullable HazelcastInstance instance;

		private volatile @Nullable ITopic<byte[]> topic;

		private HazelcastMember(Reports cluster, int index) {
			super(cluster, index);
		}

		@Override
		void connect() {
			Config config = config(TcpPeer.port(0), port()).addListenerConfig(new ListenerConfig(this));
			config.getReliableTopicConfig("benchmark").setReadBatchSize(READ_BATCH);
			HazelcastInstance started = Hazelcast.newHazelcastInstance(config);
			ITopic<byte[]> broadcasts = HazelcastPeer.this.reliable ? started.getReliableTopic("benchmark")
					: started.getTopic("benchmark");
			broadcasts.addMessageListener(new Listener());
			this.topic = broadcasts;
			this.instance = started;
		}

		@Override
		public void init(InitialMembershipEvent event) {
			event.getMembers().forEach(this::added);
		}

		@Override
		public void memberAdded(MembershipEvent event) {
			added(event.getMember());
		}

		/** Counts a member once, even if both kinds of event report it. */
		private void added(Member member) {
			if (this.members.add(member)) {
				joined();
			}
		}

		@Override
		public void memberRemoved(MembershipEvent event) {
			Member member = event.getMember();
			this.members.remove(member);
			gone(TcpPeer.address(member.getAddress().getPort()));
		}

		@Override
		void disconnect() {
			HazelcastInstance running = this.instance;
			if (running != null) {
				running.shutdown();
			}
		}

		@Override
		protected void shutdown() {
			HazelcastInstance running = this.instance;
			if (running != null) {
				running.getLifecycleService().terminate();
			}
		}

		@Override
		protected void broadcast(long id, byte[] message) {
			ITopic<byte[]> broadcasts = this.topic;
			if (broadcasts != null) {
				throttle(broadcasts.publishAsync(message), message.length);
			}
		}

		/**
		 * Continues after the ring buffer has overtaken it, so that losses can be
		 * counted.
		 */
		private final class Listener implements ReliableMessageListener<byte[]> {

			@Override
			public void onMessage(Message<byte[]> message) {
				arrived(message.getMessageObject());
			}

			@Override
			public long retrieveInitialSequence() {
				return -1;
			}

			@Override
			public void storeSequence(long sequence) {
			}

			@Override
			public boolean isLossTolerant() {
				return true;
			}

			@Override
			public boolean isTerminal(Throwable failure) {
				return false;
			}

		}

	}

}
