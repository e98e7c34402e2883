package io.membership.cluster.internal.base;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.membership.cluster.LifecycleState;
import org.jspecify.annotations.Nullable;

/** Holds the {@link LifecycleState} of a member. Thread-safe. */
public final class Lifecycle {

	private final AtomicReference<@Nullable LifecycleState> state = new AtomicReference<>(LifecycleState.NEW);

	private final List<Consumer<LifecycleState>> listeners = new CopyOnWriteArrayList<>();

	/** Adds a listener that {@link #tryTransition} calls with each new state. */
	public void addTransitionListener(Consumer<LifecycleState> listener) {
		this.listeners.add(listener);
	}

	public LifecycleState state() {
		return Objects.requireNonNull(this.state.get());
	}

	/** Returns whether this member is running and not leaving. */
	public boolean isAlive() {
		return state() == LifecycleState.ALIVE;
	}

	/**
	 * Moves from one state to another.
	 * @return whether the member was in the first state
	 */
	public boolean tryTransition(LifecycleState from, LifecycleState to) {
		if (!this.state.compareAndSet(from, to)) {
			return false;
		}
		this.listeners.forEach((listener) -> listener.accept(to));
		return true;
	}

	/** Prepares a restart. The member must not be running. */
	public void resetForRestart() {
		this.state.set(LifecycleState.NEW);
	}

	/** Moves to {@link LifecycleState#SHUTDOWN} from any state. */
	public void markShutDown() {
		this.state.set(LifecycleState.SHUTDOWN);
	}

}
