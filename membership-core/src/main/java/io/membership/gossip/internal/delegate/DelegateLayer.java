package io.membership.gossip.internal.delegate;

import java.util.function.Consumer;

import io.membership.gossip.Member;
import io.membership.gossip.UserDelegate;
import org.slf4j.event.Level;

/**
 * Calls the delegates of what runs on top of gossip: an {@linkplain ApplicationLayer
 * application}, or a {@linkplain EventLoopLayer protocol}. Confined to the event loop.
 */
public interface DelegateLayer {

	/**
	 * Runs a notice's delegate, in order.
	 * @return {@code false} if the notice was dropped
	 */
	boolean deliver(Notice notice);

	/**
	 * Collects the state for one push/pull.
	 * @param refusable whether the exchange is refused without a current state
	 * @param consumer called once, in a later task
	 */
	void collectState(UserDelegate delegate, boolean join, boolean refusable, Consumer<UserState> consumer);

	/** Called when a failure is confirmed later, for which listeners get no event. */
	void onFailureConfirmed(Member member);

	/** Returns the log level for member changes. */
	Level memberChangeLogLevel();

	/** Returns whether a start waits for a delegate that merges state. */
	default boolean needsStateToStart() {
		return false;
	}

	/** Called before a change is delivered, and when a member is no longer known. */
	default void onMemberChanged(Member member, boolean known) {
	}

	/**
	 * Called before a join that adds many members is merged in slices.
	 * @param mergeState delivers the remote state now, as well as after the last slice
	 */
	default void onLargeJoin(Runnable mergeState) {
	}

}
