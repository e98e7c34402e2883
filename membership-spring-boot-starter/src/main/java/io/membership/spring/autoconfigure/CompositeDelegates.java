package io.membership.spring.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.gossip.AliveDelegate;
import io.membership.gossip.BroadcastDelegate;
import io.membership.gossip.ConflictDelegate;
import io.membership.gossip.Delegates;
import io.membership.gossip.EventDelegate;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.MergeDelegate;
import io.membership.gossip.MetadataDelegate;
import io.membership.gossip.PingDelegate;
import io.membership.gossip.UserDelegate;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;

/**
 * Combines any number of beans into one delegate of each kind. Calls all of them in
 * order; an exception from one does not prevent calls to the others. Delegates that can
 * veto are called only until one vetoes or throws. A kind without a bean is left
 * {@code null}, because the core does less work without a delegate.
 */
final class CompositeDelegates {

	private CompositeDelegates() {
	}

	/** Combines the delegates of all kinds that an application has declared as beans. */
	static Delegates of(BeanFactory beans) {
		return Delegates.none()
			.withEvents(combineEventDelegates(getOrderedBeans(beans, EventDelegate.class)))
			.withUser(combineUserDelegates(getOrderedBeans(beans, UserDelegate.class)))
			.withMetadata(selectMetadataDelegate(getOrderedBeans(beans, MetadataDelegate.class)))
			.withBroadcasts(combineBroadcastDelegates(getOrderedBeans(beans, BroadcastDelegate.class)))
			.withConflict(combineConflictDelegates(getOrderedBeans(beans, ConflictDelegate.class)))
			.withMerge(combineMergeDelegates(getOrderedBeans(beans, MergeDelegate.class)))
			.withAlive(combineAliveDelegates(getOrderedBeans(beans, AliveDelegate.class)))
			.withPing(combinePingDelegates(getOrderedBeans(beans, PingDelegate.class)))
			.withObserver(combineObservers(getOrderedBeans(beans, GossipObserver.class)));
	}

	private static <T> List<T> getOrderedBeans(BeanFactory beans, Class<T> kind) {
		return beans.getBeanProvider(kind).orderedStream().toList();
	}

	static @Nullable EventDelegate combineEventDelegates(List<EventDelegate> all) {
		return all.isEmpty() ? null : (event) -> notifyEach(all, (delegate) -> delegate.memberEvent(event));
	}

	static @Nullable UserDelegate combineUserDelegates(List<UserDelegate> all) {
		return all.isEmpty() ? null : CompositeUserDelegate.of(all);
	}

	static @Nullable MetadataDelegate selectMetadataDelegate(List<MetadataDelegate> all) {
		if (all.size() > 1) {
			throw new IllegalStateException("A member has one block of metadata, but these beans provide it: "
					+ all.stream().map((delegate) -> AopUtils.getTargetClass(delegate).getName()).toList()
					+ ". Declare one MetadataDelegate that combines them.");
		}
		return all.isEmpty() ? null : all.get(0);
	}

	static @Nullable BroadcastDelegate combineBroadcastDelegates(List<BroadcastDelegate> all) {
		return all.isEmpty() ? null : (overhead, limit) -> {
			List<byte[]> messages = new ArrayList<>();
			try {
				notifyEach(all, (delegate) -> messages.addAll(delegate.broadcasts(overhead,
						limit - messages.stream().mapToInt((message) -> message.length + overhead).sum())));
			}
			catch (RuntimeException ex) {
				// Throwing would discard the messages that the other delegates have
				// already handed over. A delegate that keeps failing is reported as soon
				// as the others have nothing to send.
				if (messages.isEmpty()) {
					throw ex;
				}
			}
			return messages;
		};
	}

	static @Nullable ConflictDelegate combineConflictDelegates(List<ConflictDelegate> all) {
		return all.isEmpty() ? null
				: (existing, other) -> notifyEach(all, (delegate) -> delegate.conflict(existing, other));
	}

	static @Nullable MergeDelegate combineMergeDelegates(List<MergeDelegate> all) {
		return all.isEmpty() ? null : (members) -> firstVeto(all, (delegate) -> delegate.vetoMerge(members));
	}

	static @Nullable AliveDelegate combineAliveDelegates(List<AliveDelegate> all) {
		return all.isEmpty() ? null : (member) -> firstVeto(all, (delegate) -> delegate.vetoAlive(member));
	}

	static @Nullable PingDelegate combinePingDelegates(List<PingDelegate> all) {
		return all.isEmpty() ? null : (member, roundTrip, payload) -> notifyEach(all,
				(delegate) -> delegate.pingCompleted(member, roundTrip, payload.clone()));
	}

	static @Nullable GossipObserver combineObservers(List<GossipObserver> all) {
		return all.isEmpty() ? null : new CompositeObserver(all);
	}

	@SuppressWarnings("ReferenceEquality")
	static <T> void notifyEach(List<T> all, Consumer<T> message) {
		List<RuntimeException> failures = new ArrayList<>(0);
		for (T one : all) {
			try {
				message.accept(one);
			}
			catch (RuntimeException ex) {
				failures.add(ex);
			}
		}
		if (!failures.isEmpty()) {
			RuntimeException first = failures.get(0);
			failures.stream().skip(1).filter((other) -> other != first).forEach(first::addSuppressed);
			throw first;
		}
	}

	private static <T> @Nullable String firstVeto(List<T> delegates, Function<T, @Nullable String> veto) {
		return delegates.stream().map(veto).filter(Objects::nonNull).findFirst().orElse(null);
	}

	private record CompositeObserver(List<GossipObserver> observers) implements GossipObserver {

		@Override
		public void probeRoundTrip(Duration duration) {
			notifyEach(this.observers, (observer) -> observer.probeRoundTrip(duration));
		}

	}

}
