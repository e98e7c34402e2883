package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.state.ChannelMessage.Difference;
import io.membership.channel.internal.state.MessageSender.Route;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the exchange messages of one channel. Only one large difference at a time goes to
 * each member, because concurrent exchanges carry the same entries and share the
 * receiver's memory. Confined to the event loop.
 */
final class MessageSender {

	/** How the messages of an exchange travel. */
	enum Route {

		/** On streams, so that an idle cluster keeps no link open. */
		PERIODIC,

		/** On the link, because all channels exchange early after the same events. */
		EARLY,

		/** On the link. Somebody is waiting, so a large difference waits for its turn. */
		REQUESTED

	}

	private static final Logger logger = LoggerFactory.getLogger(MessageSender.class);

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(5));

	/** The members to which a large difference is being sent. */
	private final Set<String> largeTransfers = new HashSet<>();

	private final ChannelContext context;

	private final ChannelTransport transport;

	private final Consumer<Boolean> onEnded;

	/** Sends the latest requested page that waits for another large transfer. */
	private @Nullable Runnable postponedPage;

	/**
	 * Creates the sender.
	 * @param onEnded receives for each message whether it was delivered
	 */
	MessageSender(ChannelContext context, ChannelTransport transport, Consumer<Boolean> onEnded) {
		this.context = context;
		this.transport = transport;
		this.onEnded = onEnded;
	}

	void send(ClusterMember to, ChannelMessage message, Route route) {
		ExtensionMessage encoded = ChannelMessage.encode(message);
		if (!refuseIfOversized(encoded.length())) {
			send(to, encoded, route,
					message instanceof Difference && encoded.length() >= ChannelTransport.LARGE_MESSAGE_BYTES);
		}
	}

	private void send(ClusterMember to, ExtensionMessage encoded, Route route, boolean large) {
		if (large && !this.largeTransfers.add(to.name())) {
			if (route == Route.REQUESTED) {
				this.postponedPage = () -> send(to, encoded, route, true);
			}
			else {
				this.onEnded.accept(false);
			}
			return;
		}
		this.context.metrics().add(Counter.BYTES_SENT, encoded.length());
		this.transport.send(to.name(), to.address(), encoded, route != Route.PERIODIC, (delivered) -> {
			if (large) {
				onLargeTransferEnded(to.name());
			}
			if (!delivered) {
				this.context.metrics().increment(Counter.EXCHANGES_FAILED);
			}
			this.onEnded.accept(delivered);
		});
	}

	private void onLargeTransferEnded(String member) {
		this.largeTransfers.remove(member);
		Runnable page = this.postponedPage;
		this.postponedPage = null;
		if (page != null) {
			page.run();
		}
	}

	/** Counts and logs a change or a message that exceeds the channel's limit. */
	boolean refuseIfOversized(int bytes) {
		int limit = this.context.config().maxStateBytes();
		if (bytes > limit) {
			this.context.metrics().increment(Counter.REFUSED);
			if (this.warningRateLimit.tryAcquire(this.context.runtime().nanoTime())) {
				logger.warn(
						"Channel {} cannot stay in sync: {} bytes are over the limit of {}. Raise "
								+ "StateChannelConfig.maxStateBytes, up to 19 MiB, or transfer smaller differences",
						this.context.name(), bytes, limit);
			}
		}
		return bytes > limit;
	}

}
