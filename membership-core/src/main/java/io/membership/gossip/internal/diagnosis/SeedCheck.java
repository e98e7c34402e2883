package io.membership.gossip.internal.diagnosis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.Addresses;
import io.membership.PacketProtocol;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.PingTimeoutException;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.gossip.internal.sync.SeedResolver;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Resolves all seeds and concurrently pings each address over UDP and TCP, then asks a
 * few of them how they see this member. Changes no member table. Single use. Confined to
 * the event loop.
 */
public final class SeedCheck {

	static final Duration MAX_DURATION = Duration.ofSeconds(5);

	private static final Duration TCP_TIMEOUT = Duration.ofSeconds(4);

	/** Maximum number of addresses that one check pings. */
	private static final int MAX_TARGETS = SeedResolver.MAX_DISCOVERED_SEEDS;

	/** With TLS, the first ping and its ack each wait for a handshake. */
	private static final int PING_ATTEMPTS_WITH_TLS = 6;

	private static final int PING_ATTEMPTS = 3;

	private static final int MAX_STATE_FETCHES = 3;

	/** Time in which a seed should have added a member that has just joined. */
	private static final Duration STATE_REFETCH_DELAY = Duration.ofSeconds(1);

	private static final Duration SELF_PING_TIMEOUT = Duration.ofSeconds(2);

	private static final String TIMEOUT_ERROR = "no answer in time";

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final Dependencies dependencies;

	private final List<Seed> seeds = new ArrayList<>();

	private final Consumer<List<Seed>> onComplete;

	private int targetCount;

	private int tcpReplyCount;

	/** Outstanding lookups and answers, plus one until all lookups have been started. */
	private int pendingOperations = 1;

	private boolean finished;

	SeedCheck(NodeContext context, LocalAddress localAddress, Dependencies dependencies, List<String> seeds,
			Consumer<List<Seed>> onComplete) {
		this.context = context;
		this.localAddress = localAddress;
		this.dependencies = dependencies;
		this.onComplete = onComplete;
		seeds.forEach((seed) -> this.seeds.add(new Seed(seed)));
	}

	void start() {
		this.context.pauseDetector().schedule(MAX_DURATION.toNanos(), this::finishCheck);
		this.pendingOperations += this.seeds.size();
		this.seeds.forEach(this::resolveSeed);
		onOperationComplete();
	}

	private void resolveSeed(Seed seed) {
		this.dependencies.resolver().resolve(seed.configuredAddress).thenAcceptAsync((lookup) -> {
			List<Target> found = lookup.addresses()
				.stream()
				.map((address) -> new Target(address, this.localAddress.isOwnAddress(address)))
				.toList();
			this.context.runtime().execute(() -> onSeedResolved(seed, found, lookup.error()));
		}, this.context.runtime().blockingExecutor());
	}

	private void onSeedResolved(Seed seed, List<Target> found, @Nullable String error) {
		if (this.finished) {
			return;
		}
		seed.lookupError = error;
		for (Target target : found) {
			if (this.targetCount++ < MAX_TARGETS) {
				seed.targets.add(target);
				if (!target.isSelf) {
					this.pendingOperations += 2;
					pingOverUdp(target,
							(this.context.config().transport().tls() != null) ? PING_ATTEMPTS_WITH_TLS : PING_ATTEMPTS);
					pingOverTcp(target);
				}
			}
		}
		onOperationComplete();
	}

	private void pingOverUdp(Target target, int attempts) {
		// The seed's name is unknown, but any node answers a ping with an empty name.
		this.dependencies.pinger().ping("", target.address, (roundTrip) -> {
			target.udpRoundTrip = roundTrip;
			onOperationComplete();
		}, (cause) -> {
			if (cause instanceof PingTimeoutException && attempts > 1 && !this.finished && target.tcpFailure == null) {
				pingOverUdp(target, attempts - 1);
				this.pendingOperations++;
				this.dependencies.pinger().pingWithoutReplyAddress(target.address, () -> {
					target.ackReceivedAtSourceAddress = true;
					onOperationComplete();
				}, this::onOperationComplete);
				return;
			}
			target.udpError = (cause instanceof PingTimeoutException) ? TIMEOUT_ERROR
					: String.valueOf(cause.getMessage());
			if (target.tcpRoundTrip != null
					&& this.context.config().transport().packetProtocol() == PacketProtocol.TCP) {
				pingSelf(target);
			}
			onOperationComplete();
		});
	}

	private void pingOverTcp(Target target) {
		long start = this.context.now();
		Message.Ping ping = this.dependencies.pinger().newPing(0, "");
		this.dependencies.streams()
			.exchangeWithUnknownService(target.address, ping, TCP_TIMEOUT, new Streams.ReplyHandler() {

				@Override
				public void onHandshaking() {
					target.tcpConnected = true;
				}

				@Override
				public boolean onConnected() {
					target.tcpConnected = true;
					return true;
				}

				@Override
				public void onReply(Message reply) {
					target.tcpRoundTrip = Duration.ofNanos(Math.max(1, SeedCheck.this.context.now() - start));
					if (SeedCheck.this.tcpReplyCount++ < MAX_STATE_FETCHES) {
						SeedCheck.this.pendingOperations++;
						fetchSeedView(target, true);
					}
					onOperationComplete();
				}

				@Override
				public void onFailure(IOException cause) {
					target.tcpFailure = cause;
					onOperationComplete();
				}

			});
	}

	/** Fetches the state of a seed, twice if it does not list this member as alive. */
	private void fetchSeedView(Target target, boolean first) {
		this.dependencies.pushPull().fetchRemoteState(target.address, toReplyHandler((reply) -> {
			if (reply instanceof Message.PushPull state) {
				SeedView view = SeedView.of(state.nodes(), target.address, this.context.config());
				boolean listed = view.listsLocalMemberAliveAt(this.localAddress.advertised());
				if (first && !listed && view.versionIncompatibility() == null) {
					pingSelf(target);
					this.context.pauseDetector()
						.schedule(STATE_REFETCH_DELAY.toNanos(), () -> fetchSeedView(target, false));
					return;
				}
				target.seedView = view;
			}
			onOperationComplete();
		}));
	}

	/**
	 * Connects to the advertised address. A failure alone proves nothing, since not every
	 * NAT lets a host connect to its own public address (hairpinning).
	 */
	private void pingSelf(Target target) {
		if (this.localAddress.advertised().equals(this.localAddress.bound())) {
			return;
		}
		this.pendingOperations++;
		this.dependencies.streams()
			.exchange(this.localAddress.advertised(), this.dependencies.pinger().newPing(0, this.context.name()),
					SELF_PING_TIMEOUT, toReplyHandler((reply) -> {
						target.selfUnreachable = reply == null;
						onOperationComplete();
					}));
	}

	private static Streams.ReplyHandler toReplyHandler(Consumer<@Nullable Message> result) {
		return Streams.ReplyHandler.of(result, (cause) -> result.accept(null));
	}

	private void onOperationComplete() {
		this.pendingOperations--;
		if (this.pendingOperations == 0) {
			finishCheck();
		}
	}

	private void finishCheck() {
		if (!this.finished) {
			this.finished = true;
			this.onComplete.accept(this.seeds);
		}
	}

	/**
	 * The collaborators that contact other members.
	 *
	 * @param resolver resolves host names
	 * @param pinger pings by UDP
	 * @param streams pings by TCP
	 * @param pushPull fetches the state of a seed
	 */
	public record Dependencies(SeedResolver resolver, Pinger pinger, Streams streams, PushPull pushPull) {

	}

	/** A seed and the result so far. */
	static final class Seed {

		final String configuredAddress;

		final List<Target> targets = new ArrayList<>();

		@Nullable String lookupError = "the DNS lookup timed out";

		Seed(String configuredAddress) {
			this.configuredAddress = configuredAddress;
		}

		Diagnosis.Seed toDiagnosis(Function<InetSocketAddress, Diagnosis.@Nullable Attempt> lastJoin) {
			return new Diagnosis.Seed(JoinAddress.describe(this.configuredAddress),
					this.targets.stream().map((target) -> target.toDiagnosis(lastJoin.apply(target.address))).toList(),
					this.lookupError);
		}

	}

	/** An address of a seed and the answers so far. */
	static final class Target {

		final InetSocketAddress address;

		final boolean isSelf;

		@Nullable Duration udpRoundTrip;

		String udpError = TIMEOUT_ERROR;

		@Nullable Duration tcpRoundTrip;

		@Nullable IOException tcpFailure;

		boolean tcpConnected;

		/**
		 * Whether the seed has answered a ping that asked for the ack at the packet's
		 * source address. If only such pings are answered, the advertised address is
		 * unreachable.
		 */
		boolean ackReceivedAtSourceAddress;

		/** Whether this member failed to reach its own advertised address. */
		boolean selfUnreachable;

		@Nullable SeedView seedView;

		Target(InetSocketAddress address, boolean isSelf) {
			this.address = address;
			this.isSelf = isSelf;
		}

		private Diagnosis.Target toDiagnosis(Diagnosis.@Nullable Attempt lastJoin) {
			IOException failure = this.tcpFailure;
			String tcpError = (failure != null) ? String.valueOf(failure.getMessage()) : TIMEOUT_ERROR;
			return new Diagnosis.Target(Addresses.format(this.address), this.isSelf,
					this.isSelf ? null : toAnswer(this.udpRoundTrip, this.udpError),
					this.isSelf ? null : toAnswer(this.tcpRoundTrip, tcpError), lastJoin);
		}

		private static Diagnosis.Answer toAnswer(@Nullable Duration roundTrip, String error) {
			return new Diagnosis.Answer(roundTrip, (roundTrip != null) ? null : error);
		}

	}

}
