package io.membership.bus.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.bus.internal.cache.EvictionsSkipped;
import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.cluster.Cluster;
import io.membership.cluster.LifecycleState;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.MessageObserver.HandledMessage;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.spring.observation.ObservedMessageType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Sends {@link RemoteEvent remote events} to the other members and publishes the events
 * received from them. Received events are held back until the context has been refreshed,
 * and are never forwarded. An event is sent before the local listeners run, so that it
 * precedes the events that they publish. Starts and stops with the member. Thread-safe.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class RemoteEvents extends MembershipLifecycle implements ApplicationListener<ApplicationEvent> {

	private static final Logger logger = LoggerFactory.getLogger(RemoteEvents.class);

	static final String CHANNEL_NAME = "remote-events";

	private static final int MAX_BYTES_BEFORE_START = 4 * 1024 * 1024;

	private static final int MAX_LOGGED_UNKNOWN_TYPES = 100;

	private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);

	/** Ignored types, so that each is logged only once. */
	private final Set<String> loggedUnknownTypes = ConcurrentHashMap.newKeySet();

	private final Map<String, RateLimit> unsentWarningsByType = new ConcurrentHashMap<>();

	/**
	 * Events published before the first start, for example while beans are initialized.
	 * Its monitor also guards the next three fields.
	 */
	private final List<OutgoingEvent> eventsBeforeStart = new ArrayList<>();

	private long bytesBeforeStart;

	private int eventsDroppedBeforeStart;

	private volatile boolean started;

	private final ConfigurableApplicationContext context;

	private final Cluster cluster;

	private final EventFormat format;

	private final MessageObserver observer;

	private final RemoteEventTypes allowedTypes;

	/**
	 * Opened when the member starts, which is before this lifecycle does, so that no
	 * event is missed in between. {@link #start()} takes it over.
	 */
	private volatile @Nullable MessageChannel channelBeforeStart;

	private volatile @Nullable MessageChannel channel;

	private volatile boolean contextRefreshed;

	public RemoteEvents(ConfigurableApplicationContext context, Cluster cluster, MessageObserver observer,
			RemoteEventTypes allowedTypes, PayloadConverter payloads) {
		super(LifecyclePhases.MODULES);
		this.context = context;
		this.cluster = cluster;
		this.observer = observer;
		this.allowedTypes = allowedTypes;
		this.format = new EventFormat(payloads);
		context.addApplicationListener(this::resumeIfRefreshed);
		InternalMemberlist.of(cluster.memberlist())
			.whenStarting(() -> this.channelBeforeStart = isRunning() ? null : openChannel());
	}

	private MessageChannel openChannel() {
		return MessageChannel.open(CHANNEL_NAME, this.cluster, new Receiver());
	}

	@Override
	public void start() {
		MessageChannel opened = Objects.requireNonNullElseGet(this.channelBeforeStart, this::openChannel);
		this.channelBeforeStart = null;
		synchronized (this.eventsBeforeStart) {
			this.channel = opened;
			this.eventsBeforeStart.forEach(OutgoingEvent::sendOrLogFailure);
			this.eventsBeforeStart.clear();
			for (; this.eventsDroppedBeforeStart > 0; this.eventsDroppedBeforeStart--) {
				opened.sendLossMarker();
			}
			this.started = true;
		}
		if (this.contextRefreshed) {
			opened.resume();
		}
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		MessageChannel open = this.channel;
		this.channel = null;
		return (open != null) ? Futures.withTimeout(open.close(), FLUSH_TIMEOUT)
				: CompletableFuture.completedFuture(null);
	}

	@Override
	protected void onStopFailure(Throwable failure) {
		logger.warn("Not all members have acknowledged the last remote events within {}; some may miss them",
				FLUSH_TIMEOUT);
	}

	@Override
	public boolean isRunning() {
		return this.channel != null;
	}

	/**
	 * Keeps listening, so that the events of remaining tasks and destroy methods are
	 * reported as unsent. Spring removes a listener bean just before it calls this
	 * destroy method.
	 */
	public void keepListening() {
		this.context.addApplicationListener(this);
	}

	/**
	 * Keeps this listener on the publisher's thread, which holds the transaction and the
	 * trace context.
	 */
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/**
	 * Sends a locally published event if it is a remote event. After the member has
	 * stopped, the event stays local, and is logged and counted.
	 * @param event any application event
	 * @throws IllegalArgumentException if it is a remote event that cannot be sent
	 * @throws IllegalStateException if the send queue stays full
	 */
	@Override
	@SuppressWarnings("ReferenceEquality")
	public void onApplicationEvent(ApplicationEvent event) {
		Object payload = (event instanceof PayloadApplicationEvent<?> published) ? published.getPayload() : event;
		if (!(event instanceof ReceivedRemoteEvent) && RemoteEventTypes.isRemote(payload.getClass())) {
			send(payload, (message) -> AfterCommit.send(message, event.getSource()));
		}
		else if (event instanceof ContextClosedEvent close && close.getApplicationContext() == this.context) {
			awaitReceivers();
		}
	}

	/**
	 * Starts publishing received events once the context is refreshed. This is a separate
	 * listener because this class has the highest precedence: events would otherwise
	 * arrive before the application's ordered refresh listeners have run.
	 */
	@SuppressWarnings("ReferenceEquality")
	private void resumeIfRefreshed(ApplicationEvent event) {
		if (event instanceof ContextRefreshedEvent refresh && refresh.getApplicationContext() == this.context) {
			this.allowedTypes.acceptTypesOf(new RemoteEventListeners(this.context.getBeanFactory()));
			this.contextRefreshed = true;
			MessageChannel open = this.channel;
			if (open != null) {
				open.resume();
			}
		}
	}

	/**
	 * Lets a member that has published events finish the search for its cluster. This
	 * must happen before the lifecycles stop, because a member that has left cannot join.
	 */
	private void awaitReceivers() {
		MessageChannel open = this.channel;
		if (open != null) {
			Futures.withTimeout(open.whenReceiversKnown(), this.cluster.memberlist().config().seeds().grace())
				.exceptionally((timeout) -> null)
				.join();
		}
	}

	/** Keeps an event until the first start; returns {@code false} after that. */
	private boolean bufferUntilStarted(OutgoingEvent event) {
		synchronized (this.eventsBeforeStart) {
			if (this.started || this.channel != null) {
				return false;
			}
			this.bytesBeforeStart += event.message.length;
			if (this.bytesBeforeStart <= MAX_BYTES_BEFORE_START) {
				this.eventsBeforeStart.add(event);
			}
			else if (this.eventsDroppedBeforeStart++ == 0) {
				logger.warn("More than {} bytes of remote events were published before this member started. "
						+ "The other members report the remaining ones as lost", MAX_BYTES_BEFORE_START);
			}
			return true;
		}
	}

	/**
	 * Sends a cache eviction to all other members now, because another transaction may
	 * already have committed the change. Sends it again when the current transaction
	 * ends, because they may have cached the old value in the meantime. Blocks while they
	 * do not keep up, but not in an open transaction, which may hold database locks.
	 * @throws IllegalStateException if the send queue stays full for ten seconds
	 */
	public void sendEviction(Object eviction) {
		send(eviction, OutgoingEvent::sendNowAndAtTheEnd);
	}

	private void send(Object event, Consumer<OutgoingEvent> sender) {
		String type = event.getClass().getName();
		this.observer.observePublish(type, (traceParent) -> {
			sender.accept(new OutgoingEvent(type, this.format.encode(event, traceParent)));
			return CompletableFuture.completedFuture(null);
		}).join();
	}

	private void publishReceivedEvent(String member, EventFormat.Decoded decoded) {
		String name = decoded.type();
		Object event = decoded.event();
		if (event != null) {
			this.observer.observeHandler(new HandledMessage(ObservedMessageType.EVENT, name,
					"ApplicationEventPublisher.publishEvent", decoded.traceParent()), () -> {
						this.context.publishEvent(new ReceivedRemoteEvent<>(this, member, event));
						return CompletableFuture.completedFuture(null);
					});
		}
		else if (this.loggedUnknownTypes.size() < MAX_LOGGED_UNKNOWN_TYPES && this.loggedUnknownTypes.add(name)) {
			logger.atLevel(this.allowedTypes.hasListener(name) ? Level.WARN : Level.INFO)
				.log("Ignoring remote events of type {} from {}. To receive them, add the type to "
						+ "membership.remote-events.packages, along with the application's package", SafeText.of(name),
						SafeText.of(member));
		}
	}

	private final class OutgoingEvent implements AfterCommit.Message {

		private final String type;

		private final byte[] message;

		private OutgoingEvent(String type, byte[] message) {
			this.type = type;
			this.message = message;
		}

		@Override
		public void send() {
			if (!RemoteEvents.this.started && bufferUntilStarted(this)) {
				return;
			}
			MessageChannel open = RemoteEvents.this.channel;
			if (open == null) {
				reportUnsent();
				return;
			}
			try {
				open.send(this.message);
			}
			catch (IllegalStateException ex) {
				if (!open.isClosed()) {
					open.sendLossMarker();
					throw ex;
				}
				reportUnsent();
			}
		}

		/**
		 * Does not throw, because the end of the member must not undo the work of a task
		 * that outlasts it.
		 */
		private void reportUnsent() {
			Cluster stopped = RemoteEvents.this.cluster;
			InternalChannels.of(Channels.of(stopped)).metrics().recordUnsent(1);
			RateLimit warnings = RemoteEvents.this.unsentWarningsByType.computeIfAbsent(this.type,
					(key) -> new RateLimit(Duration.ofMinutes(1)));
			if (warnings.tryAcquire(InternalCluster.of(stopped).runtime().nanoTime())) {
				logger.warn("Remote event of type {} was not sent because this member has stopped "
						+ "({} similar warnings suppressed)", this.type, warnings.takeSuppressed());
			}
		}

		private void sendNowAndAtTheEnd() {
			MessageChannel open = RemoteEvents.this.channel;
			if (!AfterCommit.repeatAtTheEnd(this)) {
				send();
			}
			else if (open != null) {
				open.sendEarlyCopy(this.message);
			}
		}

		@Override
		public void sendOrLogFailure() {
			try {
				send();
			}
			catch (IllegalStateException ex) {
				logger.warn("Remote event of type {} could not be sent", this.type, ex);
			}
		}

		@Override
		public void onUnknownOutcome() {
			logger.warn("Remote event of type {} was not sent because the outcome of its transaction is unknown. "
					+ "The other members report it as lost", this.type);
			MessageChannel open = RemoteEvents.this.channel;
			if (open != null) {
				open.sendLossMarker();
			}
		}

	}

	private final class Receiver implements MessageChannel.Receiver {

		private final InternalCluster internalCluster = InternalCluster.of(RemoteEvents.this.cluster);

		private final RateLimit decodeWarningRateLimit = new RateLimit(Duration.ofMinutes(1));

		private final RateLimit lossWarningRateLimit = new RateLimit(Duration.ofMinutes(1));

		@Override
		public void onMessage(String member, byte[] content) {
			EventFormat.Decoded decoded;
			try {
				decoded = RemoteEvents.this.format.decode(content, RemoteEvents.this.allowedTypes);
			}
			catch (WireException | RuntimeException | LinkageError ex) {
				onMessagesLost(member, 1);
				this.internalCluster.listenerMetrics().recordFailure();
				if (this.decodeWarningRateLimit.tryAcquire(this.internalCluster.runtime().nanoTime())) {
					logger.warn("Cannot decode a remote event from '{}' ({} similar warnings suppressed)",
							SafeText.of(member), this.decodeWarningRateLimit.takeSuppressed(), ex);
				}
				return;
			}
			try {
				publishReceivedEvent(member, decoded);
				if (decoded.event() == null && RemoteEvents.this.allowedTypes.hasListener(decoded.type())) {
					onMessagesLost(member, 1);
				}
			}
			catch (RuntimeException ex) {
				if (this.internalCluster.state() == LifecycleState.ALIVE) {
					throw ex;
				}
				// Events keep arriving after the leave, when calls to the cluster fail.
				// An error would then alert about correct code on every deployment.
				this.internalCluster.listenerMetrics().recordFailure();
				logger.warn("A listener of a remote event has failed while this member is leaving",
						SafeText.printable(ex));
			}
		}

		@Override
		public void onMessagesLost(String member, long count) {
			if (this.lossWarningRateLimit.tryAcquire(this.internalCluster.runtime().nanoTime())) {
				logger.warn("Lost {} remote events from '{}' ({} similar warnings suppressed)", count,
						SafeText.of(member), this.lossWarningRateLimit.takeSuppressed());
			}
			RemoteEvents.this.context.publishEvent(new RemoteEventsLostEvent(RemoteEvents.this, member, count));
		}

		@Override
		public void onEvictionsSkipped(String member) {
			RemoteEvents.this.context.publishEvent(new EvictionsSkipped(member));
		}

	}

}
