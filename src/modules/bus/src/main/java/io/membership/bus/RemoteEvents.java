package io.membership.bus;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.Internal;
import io.membership.SafeText;
import io.membership.cluster.Cluster;
import io.membership.runtime.Futures;
import io.membership.spring.PayloadCodec;
import io.membership.spring.lifecycle.MembershipLifecycle;
import io.membership.spring.lifecycle.MembershipTransportLifecycle;
import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Sends {@link RemoteEvent remote events} to the other members and publishes the events
 * received from them. Received events are held back until the context has been refreshed,
 * and are never forwarded. Starts and stops with the member. Thread-safe.
 */
@Internal
public final class RemoteEvents extends MembershipLifecycle implements ApplicationListener<ApplicationEvent> {

	private static final Logger logger = LoggerFactory.getLogger(RemoteEvents.class);

	private static final String CHANNEL = "remote-events";

	private static final int MAX_TYPE_BYTES = 1024;

	private static final int MAX_EVENT_BYTES = 1024 * 1024;

	private static final int MAX_IGNORED = 100;

	private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);

	/** Ignored types, so that each is logged only once. */
	private final Set<String> ignored = ConcurrentHashMap.newKeySet();

	private final ApplicationContext context;

	private final Cluster cluster;

	private final PayloadCodec codec;

	private final RemoteEventTypes types;

	private volatile @Nullable MessageChannel channel;

	private volatile boolean refreshed;

	/**
	 * Creates the bridge between an application context and its cluster.
	 * @param context the context to publish in
	 * @param cluster the member
	 * @param codec encodes and decodes events
	 * @param types the types that other members may send
	 */
	public RemoteEvents(ApplicationContext context, Cluster cluster, PayloadCodec codec, RemoteEventTypes types) {
		super(MembershipTransportLifecycle.PHASE + 1);
		this.context = context;
		this.cluster = cluster;
		this.codec = codec;
		this.types = types;
	}

	@Override
	public void start() {
		MessageChannel opened = MessageChannel.open(CHANNEL, this.cluster, new Receiver());
		this.channel = opened;
		if (this.refreshed) {
			opened.resume();
		}
	}

	@Override
	protected CompletableFuture<?> end() {
		MessageChannel open = this.channel;
		this.channel = null;
		return (open != null) ? Futures.within(open.close(), FLUSH_TIMEOUT) : CompletableFuture.completedFuture(null);
	}

	@Override
	protected void endFailed(Throwable failure) {
		logger.atWarn()
			.addKeyValue("limit", FLUSH_TIMEOUT)
			.log("Not all members have acknowledged the last remote events within {}; some may miss them",
					FLUSH_TIMEOUT);
	}

	@Override
	public boolean isRunning() {
		return this.channel != null;
	}

	/**
	 * Sends a locally published event if it is a remote event.
	 * @param event any application event
	 * @throws IllegalArgumentException if it is a remote event that cannot be sent
	 */
	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (RemoteEventTypes.isRemote(event.getClass())) {
			throw new IllegalArgumentException(event.getClass().getName()
					+ " is annotated with @RemoteEvent and extends ApplicationEvent, whose source cannot be serialized. "
					+ "Use a record or a plain class instead");
		}
		if (event instanceof PayloadApplicationEvent<?> published && !(event instanceof ReceivedRemoteEvent)
				&& RemoteEventTypes.isRemote(published.getPayload().getClass())) {
			send(published.getPayload());
		}
		else if (event instanceof ContextRefreshedEvent refresh && refresh.getApplicationContext() == this.context) {
			this.refreshed = true;
			MessageChannel open = this.channel;
			if (open != null) {
				open.resume();
			}
		}
	}

	/**
	 * Sends an event to all other members. Blocks while they do not keep up.
	 * @param event the event
	 * @throws IllegalArgumentException if it cannot be encoded or exceeds 1 MiB
	 * @throws IllegalStateException if the send queue stays full for ten seconds
	 */
	public void send(Object event) {
		String type = event.getClass().getName();
		byte[] encoded = this.codec.encode(event);
		if (encoded.length > MAX_EVENT_BYTES) {
			throw new IllegalArgumentException("A remote event of " + encoded.length + " bytes is over the limit of "
					+ MAX_EVENT_BYTES + " bytes");
		}
		byte[] message = new ByteWriter().text(type).raw(encoded).toByteArray();
		MessageChannel open = this.channel;
		if (open == null) {
			logger.atWarn()
				.addKeyValue("type", type)
				.log("Remote event of type {} was not sent because this member is not running", type);
		}
		else {
			open.send(message);
		}
	}

	private void publish(String member, byte[] message) throws WireException {
		ByteReader in = new ByteReader(message, 0);
		String name = in.text(MAX_TYPE_BYTES);
		Class<?> type = this.types.find(name);
		if (type != null) {
			this.context.publishEvent(new ReceivedRemoteEvent<>(this, member, this.codec.decode(in.rest(), type)));
		}
		else if (this.ignored.size() < MAX_IGNORED && this.ignored.add(name)) {
			logger.atInfo()
				.addKeyValue("member", SafeText.of(member))
				.addKeyValue("type", SafeText.of(name))
				.log("Ignoring remote events of type {} from {}: the type is not in "
						+ "membership.remote-events.packages or is not annotated with @RemoteEvent", SafeText.of(name),
						SafeText.of(member));
		}
	}

	private final class Receiver implements MessageChannel.Receiver {

		@Override
		public void received(String member, byte[] content) {
			try {
				publish(member, content);
			}
			catch (WireException ex) {
				throw new IllegalArgumentException("Cannot decode a remote event from '" + SafeText.of(member) + "'",
						ex);
			}
		}

		@Override
		public void lost(String member, long count) {
			logger.atWarn()
				.addKeyValue("member", SafeText.of(member))
				.addKeyValue("count", count)
				.log("Lost {} remote events from '{}'", count, SafeText.of(member));
			RemoteEvents.this.context.publishEvent(new RemoteEventsLostEvent(RemoteEvents.this, member, count));
		}

	}

}
