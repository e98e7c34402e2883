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
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.gossip.internal.sync.SeedResolver;
import io.membership.gossip.internal.sync.SeedSource;
import io.membership.internal.SafeText;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Resolves all seeds and concurrently pings each address over UDP and TCP, then asks a
 * few of them how they see this member. Changes no member table. Single use. Confined to
 * the event loop.
 */
public final class SeedCheck {

	static final Duration LIMIT = Duration.ofSeconds(5);

	private static final Duration TCP_TIMEOUT = Duration.ofSeconds(4);

	/** Maximum number of addresses that one check pings. */
	private static final int MAX_TARGETS = SeedSource.MAX_PROVIDED;

	/** With TLS, the first ping and its ack each wait for a handshake. */
	private static final int PINGS_WITH_TLS = 6;

	private static final int PINGS = 3;

	private static final int MAX_VIEWS = 3;

	/** Time in which a seed should have added a member that has just joined. */
	private static final Duration SETTLING = Duration.ofSeconds(1);

	private static final Duration SELF_TIMEOUT = Duration.ofSeconds(2);

	private static final String NO_ANSWER = "no answer in time";

	private final NodeContext context;

	private final LocalAddress local;

	private final Tools tools;

	private final List<Seed> seeds = new ArrayList<>();

	private final Consumer<List<Seed>> done;

	private int targets;

	private int views;

	/** Outstanding answers, plus one until all pings have been started. */
	private int pending = 1;

	private boolean over;

	SeedCheck(NodeContext context, LocalAddress local, Tools tools, List<String> seeds, Consumer<List<Seed>> done) {
		this.context = context;
		this.local = local;
		this.tools = tools;
		this.done = done;
		seeds.forEach((seed) -> this.seeds.add(new Seed(seed)));
	}

	void start() {
		this.context.pauses().after(LIMIT.toNanos(), this::end);
		this.pending += this.seeds.size();
		this.seeds.forEach(this::resolve);
		answered();
	}

	private void resolve(Seed seed) {
		this.tools.resolver().resolve(seed.text).thenAcceptAsync((lookup) -> {
			List<Target> found = lookup.addresses()
				.stream()
				.map((address) -> new Target(address, this.local.isReachedBy(address)))
				.toList();
			this.context.runtime().execute(() -> resolved(seed, found, lookup.error()));
		}, this.context.runtime().blocking());
	}

	private void resolved(Seed seed, List<Target> found, @Nullable String error) {
		if (this.over) {
			return;
		}
		seed.error = error;
		for (Target target : found) {
			if (this.targets++ < MAX_TARGETS) {
				seed.targets.add(target);
				if (!target.isSelf) {
					this.pending += 2;
					ping(target, (this.context.config().transport().tls() != null) ? PINGS_WITH_TLS : PINGS);
					pingByStream(target);
				}
			}
		}
		answered();
	}

	private void ping(Target target, int attempts) {
		// every node answers a ping that carries no name
		this.tools.pinger().ping("", target.address, (roundTrip) -> {
			target.udp = roundTrip;
			answered();
		}, (cause) -> {
			if (cause instanceof PingTimeoutException && attempts > 1 && !this.over && target.tcpFailure == null) {
				ping(target, attempts - 1);
				this.pending++;
				this.tools.pinger().pingFromSource(target.address, () -> {
					target.answersToSource = true;
					answered();
				}, this::answered);
				return;
			}
			target.udpError = (cause instanceof PingTimeoutException) ? NO_ANSWER : String.valueOf(cause.getMessage());
			if (target.tcp != null && this.context.config().transport().packetProtocol() == PacketProtocol.TCP) {
				pingSelf(target);
			}
			answered();
		});
	}

	private void pingByStream(Target target) {
		long start = this.context.now();
		Message.Ping ping = this.tools.pinger().newPing(0, "");
		this.tools.streams().probe(target.address, ping, TCP_TIMEOUT, new Streams.ReplyHandler() {

			@Override
			public boolean connected() {
				target.connected = true;
				return true;
			}

			@Override
			public void replied(Message reply) {
				target.tcp = Duration.ofNanos(Math.max(1, SeedCheck.this.context.now() - start));
				if (SeedCheck.this.views++ < MAX_VIEWS) {
					SeedCheck.this.pending++;
					peek(target, true);
				}
				answered();
			}

			@Override
			public void failed(IOException cause) {
				target.tcpFailure = cause;
				answered();
			}

		});
	}

	/** Fetches the state of a seed, twice if it does not list this member as alive. */
	private void peek(Target target, boolean first) {
		this.tools.pushPull().peek(target.address, handler((reply) -> {
			if (reply instanceof Message.PushPull state) {
				SeedView view = SeedView.of(state.nodes(), target.address, this.context.config());
				boolean listed = view.listsAlive(this.local.advertised());
				if (first && !listed && view.incompatibility() == null) {
					pingSelf(target);
					this.context.pauses().after(SETTLING.toNanos(), () -> peek(target, false));
					return;
				}
				target.view = view;
			}
			answered();
		}));
	}

	/**
	 * Connects to the advertised address. A failure alone proves nothing, since a NAT
	 * need not route a host to itself.
	 */
	private void pingSelf(Target target) {
		if (this.local.advertised().equals(this.local.bound())) {
			return;
		}
		this.pending++;
		this.tools.streams()
			.exchange(this.local.advertised(), this.tools.pinger().newPing(0, this.context.name()), SELF_TIMEOUT,
					handler((reply) -> {
						target.selfUnreachable = reply == null;
						answered();
					}));
	}

	private static Streams.ReplyHandler handler(Consumer<@Nullable Message> result) {
		return new Streams.ReplyHandler() {

			@Override
			public void replied(Message reply) {
				result.accept(reply);
			}

			@Override
			public void failed(IOException cause) {
				result.accept(null);
			}

		};
	}

	private void answered() {
		this.pending--;
		if (this.pending == 0) {
			end();
		}
	}

	private void end() {
		if (!this.over) {
			this.over = true;
			this.done.accept(this.seeds);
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
	public record Tools(SeedResolver resolver, Pinger pinger, Streams streams, PushPull pushPull) {

	}

	/** A seed and the result so far. */
	static final class Seed {

		final String text;

		final List<Target> targets = new ArrayList<>();

		@Nullable String error = "the DNS lookup timed out";

		Seed(String text) {
			this.text = text;
		}

		Diagnosis.Seed describe(Function<InetSocketAddress, Diagnosis.@Nullable Attempt> lastJoin) {
			return new Diagnosis.Seed(SafeText.of(this.text),
					this.targets.stream().map((target) -> target.describe(lastJoin.apply(target.address))).toList(),
					this.error);
		}

	}

	/** An address of a seed and the answers so far. */
	static final class Target {

		final InetSocketAddress address;

		final boolean isSelf;

		@Nullable Duration udp;

		String udpError = NO_ANSWER;

		@Nullable Duration tcp;

		@Nullable IOException tcpFailure;

		boolean connected;

		/** Whether an ack has arrived that was not sent to the advertised address. */
		boolean answersToSource;

		/** Whether this member failed to reach its own advertised address. */
		boolean selfUnreachable;

		@Nullable SeedView view;

		Target(InetSocketAddress address, boolean isSelf) {
			this.address = address;
			this.isSelf = isSelf;
		}

		private Diagnosis.Target describe(Diagnosis.@Nullable Attempt lastJoin) {
			IOException failure = this.tcpFailure;
			String tcpError = (failure != null) ? String.valueOf(failure.getMessage()) : NO_ANSWER;
			return new Diagnosis.Target(Addresses.format(this.address), this.isSelf,
					this.isSelf ? null : answer(this.udp, this.udpError),
					this.isSelf ? null : answer(this.tcp, tcpError), lastJoin);
		}

		private static Diagnosis.Answer answer(@Nullable Duration roundTrip, String error) {
			return new Diagnosis.Answer(roundTrip, (roundTrip != null) ? null : error);
		}

	}

}
