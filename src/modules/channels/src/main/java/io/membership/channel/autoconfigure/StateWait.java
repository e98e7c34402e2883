package io.membership.channel.autoconfigure;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.internal.spi.ClusterRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Holds the startup until each open channel has its state and each map is loaded, and
 * fails it if one of them cannot. An application can open a channel at any step, so this
 * waits again before each step that lets work in.
 * <p>
 * Readiness also waits until the listeners have the entries of the maps. The web server
 * can do so only after a restart, because listeners begin after all lifecycles.
 */
final class StateWait implements SmartApplicationListener, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(StateWait.class);

	private static final Duration MAX_LISTENER_WAIT = Duration.ofMinutes(1);

	private final ClusterRuntime runtime;

	private final InternalChannels channels;

	private final DefaultReplicatedMaps maps;

	private final boolean enabled;

	/** Distinguishes the startup from a later change of the readiness. */
	private final AtomicBoolean becomingReady = new AtomicBoolean();

	/** All waits of one start share the limit. */
	private volatile Duration remainingListenerWait = MAX_LISTENER_WAIT;

	StateWait(ClusterRuntime runtime, InternalChannels channels, DefaultReplicatedMaps maps) {
		this.runtime = runtime;
		this.maps = maps;
		this.channels = channels;
		this.enabled = isEnabled(runtime);
	}

	/** A member that is alone, as in a test, has no join to wait for, but its loaders. */
	static boolean isEnabled(ClusterRuntime runtime) {
		InternalMemberlist member = runtime.node().memberlist();
		var seeds = member.config().seeds();
		return runtime.waitsForJoin()
				|| (seeds.addresses().isEmpty() && seeds.provider() == null && member.isOnOneMachine());
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return ApplicationReadyEvent.class.isAssignableFrom(type)
				|| AvailabilityChangeEvent.class.isAssignableFrom(type);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ApplicationReadyEvent) {
			awaitStateAndListeners();
			this.becomingReady.set(true);
		}
		// A listener of the ready event may have opened another channel.
		else if (event instanceof AvailabilityChangeEvent<?> change
				&& change.getState() == ReadinessState.ACCEPTING_TRAFFIC && this.becomingReady.getAndSet(false)) {
			awaitStateAndListeners();
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	/** An asynchronous multicaster would neither hold nor fail the startup. */
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	void beforeWebServer() {
		this.remainingListenerWait = MAX_LISTENER_WAIT;
		awaitStateAndListeners();
	}

	private void awaitStateAndListeners() {
		awaitState();
		Duration limit = this.remainingListenerWait;
		if (this.enabled && limit.isPositive()) {
			long start = System.nanoTime();
			CompletableFuture<?> delivered = Futures.withTimeout(this.maps.whenEntriesDelivered(), limit);
			this.runtime.awaitDuringStartup(delivered);
			this.remainingListenerWait = limit.minusNanos(System.nanoTime() - start);
			if (delivered.isCompletedExceptionally()) {
				logger.warn("The listeners of ReplicatedMapEvent have not processed the initial entries within a "
						+ "minute, so the startup continues. A listener must not wait for the application to be ready");
			}
		}
	}

	void awaitState() {
		if (this.enabled) {
			Runnable fetchWait = () -> this.runtime.awaitDuringStartup(this.channels.whenFetched());
			this.maps.blockOnCreate(fetchWait);
			fetchWait.run();
			CompletableFuture<?> loaded = this.maps.load();
			this.runtime.awaitDuringStartup(loaded);
			// Throws the exception of a loader, which the wait ignores.
			loaded.join();
		}
	}

}
