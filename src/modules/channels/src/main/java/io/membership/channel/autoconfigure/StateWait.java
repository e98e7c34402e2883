package io.membership.channel.autoconfigure;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.spring.internal.spi.ClusterRuntime;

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
 */
final class StateWait implements SmartApplicationListener, AopInfrastructureBean {

	private final ClusterRuntime runtime;

	private final InternalChannels channels;

	private final DefaultReplicatedMaps maps;

	private final boolean enabled;

	/** Distinguishes the startup from a later change of the readiness. */
	private final AtomicBoolean becomingReady = new AtomicBoolean();

	StateWait(ClusterRuntime runtime, InternalChannels channels, DefaultReplicatedMaps maps, boolean enabled) {
		this.runtime = runtime;
		this.maps = maps;
		this.channels = channels;
		this.enabled = enabled;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return ApplicationReadyEvent.class.isAssignableFrom(type)
				|| AvailabilityChangeEvent.class.isAssignableFrom(type);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ApplicationReadyEvent) {
			await();
			this.becomingReady.set(true);
		}
		// A listener of the ready event may have opened another channel.
		else if (event instanceof AvailabilityChangeEvent<?> change
				&& change.getState() == ReadinessState.ACCEPTING_TRAFFIC && this.becomingReady.getAndSet(false)) {
			await();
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

	void await() {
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
