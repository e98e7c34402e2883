package io.membership.benchmarks.peers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.membership.benchmarks.cluster.BenchmarkMember;
import io.membership.benchmarks.cluster.Reports;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.pubsub.Topic;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Leave;
import org.apache.pekko.cluster.typed.Subscribe;
import org.jspecify.annotations.Nullable;

/**
 * Actor systems of a Pekko cluster; a broadcast is a message of a topic. A member counts
 * as gone when it is unreachable or leaving.
 */
final class PekkoPeer extends TcpPeer {

	private static final long LONGEST_LEAVE_SECONDS = 60;

	PekkoPeer() {
		super(Member.class);
	}

	@Override
	public BenchmarkMember member(Reports cluster, int index) {
		return new PekkoMember(cluster, index);
	}

	private static final class PekkoMember extends TcpMember {

		private final Set<String> gone = ConcurrentHashMap.newKeySet();

		private volatile @Nullable ActorSystem<byte[]> system;

		private PekkoMember(Reports cluster, int index) {
			super(cluster, index);
		}

		@Override
		void connect() {
			this.system = ActorSystem.create(Behaviors.setup(this::application), "benchmark", config());
		}

		private Config config() {
			return ConfigFactory
				.parseMap(Map.of("pekko.actor.provider", "cluster", "pekko.remote.artery.canonical.hostname",
						"127.0.0.1", "pekko.remote.artery.canonical.port", port(), "pekko.cluster.seed-nodes",
						List.of("pekko://benchmark@" + TcpPeer.address(TcpPeer.port(0))),
						"pekko.cluster.jmx.multi-mbeans-in-same-jvm", "on", "pekko.loglevel", "OFF",
						"pekko.stdout-loglevel", "OFF"))
				// so that a system can end without leaving
				.withFallback(ConfigFactory.parseMap(Map.of("pekko.coordinated-shutdown.run-by-actor-system-terminate",
						"off", "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook", "off",
						"pekko.cluster.run-coordinated-shutdown-when-down", "off")))
				.withFallback(ConfigFactory.load());
		}

		/** Reports what happens, and publishes each message that it gets. */
		private Behavior<byte[]> application(ActorContext<byte[]> context) {
			ActorRef<ClusterEvent.ClusterDomainEvent> events = context.spawn(Behaviors.receiveMessage(this::happened),
					"events");
			Cluster.get(context.getSystem())
				.subscriptions()
				.tell(Subscribe.create(events, ClusterEvent.ClusterDomainEvent.class));
			ActorRef<Topic.Command<byte[]>> topic = context.spawn(Topic.create(byte[].class, "benchmark"), "topic");
			topic.tell(Topic.subscribe(context.spawn(Behaviors.receiveMessage(this::received), "receiver")));
			return Behaviors.receiveMessage((message) -> {
				topic.tell(Topic.publish(message));
				return Behaviors.same();
			});
		}

		private Behavior<ClusterEvent.ClusterDomainEvent> happened(ClusterEvent.ClusterDomainEvent event) {
			if (event instanceof ClusterEvent.MemberUp) {
				joined();
			}
			else if (event instanceof ClusterEvent.UnreachableMember unreachable) {
				goneOnce(unreachable.member());
			}
			else if (event instanceof ClusterEvent.MemberLeft left) {
				goneOnce(left.member());
			}
			return Behaviors.same();
		}

		private Behavior<byte[]> received(byte[] message) {
			arrived(message);
			return Behaviors.same();
		}

		private void goneOnce(Member member) {
			String name = member.address().hostPort().replaceAll(".*@", "");
			if (this.gone.add(name)) {
				gone(name);
			}
		}

		@Override
		void disconnect() throws Exception {
			ActorSystem<byte[]> running = this.system;
			if (running != null) {
				Cluster cluster = Cluster.get(running);
				cluster.manager().tell(Leave.create(cluster.selfMember().address()));
				running.getWhenTerminated().toCompletableFuture().get(LONGEST_LEAVE_SECONDS, TimeUnit.SECONDS);
			}
		}

		@Override
		protected void shutdown() {
			ActorSystem<byte[]> running = this.system;
			if (running != null) {
				running.terminate();
			}
		}

		@Override
		protected void broadcast(long id, byte[] message) {
			ActorSystem<byte[]> running = this.system;
			if (running != null) {
				running.tell(message);
			}
		}

	}

}
