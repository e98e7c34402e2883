package io.membership.gossip.internal.diagnosis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.PingTimeoutException;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.sync.SeedResolver;
import io.membership.gossip.internal.sync.SeedSource;
import io.membership.gossip.internal.table.LocalAddress;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Resolves all seeds and concurrently pings each address over UDP and TCP. Single use.
 * Confined to the event loop.
 */
public final class SeedCheck {

	/** Maximum duration of a check. */
	static final Duration LIMIT = Duration.ofSeconds(5);

	private static final Duration TCP_TIMEOUT = Duration.ofSeconds(4);

	/** Maximum number of addresses that one check pings. */
	private static final int MAX_TARGETS = SeedSource.MAX_PROVIDED;

	/** With TLS, the first ping and its ack each wait for a handshake. */
	private static final int PINGS_WITH_TLS = 6;

	private static final String NO_ANSWER = "no answer in time";

	private final NodeContext context;

	private final LocalAddress local;

	private final Tools tools;

	private final List<Seed> seeds = new ArrayList<>();

	private final Consumer<List<Seed>> done;

	private int targets;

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
					ping(target, (this.context.config().transport().tls() != null) ? PINGS_WITH_TLS : 1);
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
			if (cause instanceof PingTimeoutException && attempts > 1 && !this.over) {
				ping(target, attempts - 1);
				return;
			}
			target.udpError = (cause instanceof PingTimeoutException) ? NO_ANSWER : String.valueOf(cause.getMessage());
			answered();
		});
	}

	private void pingByStream(Target target) {
		long start = this.context.now();
		Message.Ping ping = this.tools.pinger().newPing(0, "");
		this.tools.streams().exchange(target.address, ping, TCP_TIMEOUT, new Streams.ReplyHandler() {

			@Override
			public void replied(Message reply) {
				target.tcp = Duration.ofNanos(Math.max(1, SeedCheck.this.context.now() - start));
				answered();
			}

			@Override
			public void failed(IOException cause) {
				target.tcpFailure = cause;
				answered();
			}

		});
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
	 */
	public record Tools(SeedResolver resolver, Pinger pinger, Streams streams) {

	}

	/** A seed and the result so far. */
	static final class Seed {

		final String text;

		final List<Target> targets = new ArrayList<>();

		@Nullable String error = "no answer of the name server in time";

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
