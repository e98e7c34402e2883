package io.membership.catalog.internal.replica;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.membership.catalog.CatalogEvent;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogListener;
import io.membership.catalog.internal.replica.CatalogView.Key;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.RunningListeners;
import org.jspecify.annotations.Nullable;

/**
 * Delivers changes in the catalog to one listener. The mailbox holds the latest change of
 * each instance. Changes do not cancel each other out, because the listener may have
 * looked up a state in between. Only a backlog that outgrows the catalog drops instances
 * that came and went before they were reported.
 */
public final class CatalogSubscription {

	/** By how many instances the backlog may exceed the catalog. */
	private static final int MAX_EXCESS_BACKLOG = 1024;

	private record Change(CatalogInstance instance, boolean added, boolean removed, boolean backlogFull) {

		/**
		 * Identifies the instance. The key includes the service name, because an ID can
		 * be reused for another service. The removal from the old service would otherwise
		 * be coalesced with the addition to the new one.
		 */
		Key key() {
			String name = this.instance.service().name();
			return new Key(this.instance.member(), name.length() + ":" + name + this.instance.service().id());
		}

	}

	private static final class KeepLatest implements Mailbox.OverflowPolicy<Change> {

		@Override
		public Object key(Change change) {
			return change.key();
		}

		@Override
		public Change merge(Change first, Change last) {
			return new Change(last.instance(), first.added(), last.removed(), last.backlogFull());
		}

		@Override
		public boolean isKeyGone(Change merged) {
			return merged.added() && merged.removed() && merged.backlogFull();
		}

	}

	private volatile CatalogView view;

	private final CatalogListener listener;

	private final Mailbox<Change> mailbox;

	/** The last delivered state; used by one delivery at a time. */
	private final Map<Key, CatalogInstance> lastDelivered = new HashMap<>();

	public CatalogSubscription(CatalogView view, CatalogListener listener, Executor executor,
			MailboxMetrics mailboxMetrics, RunningListeners runningListeners, LongSupplier clock) {
		this.view = view;
		this.listener = listener;
		this.mailbox = new Mailbox<>(Mailbox.nameFor("service events", listener), this::deliver, executor,
				new Mailbox.Limits(0, 0), new KeepLatest(), mailboxMetrics, runningListeners, clock);
	}

	/**
	 * Schedules the delivery of a changed instance. While paused, it waits for
	 * {@link #resume()}.
	 */
	void onInstanceChanged(@Nullable CatalogInstance before, @Nullable CatalogInstance now) {
		boolean backlogFull = this.mailbox.depth() > this.view.instanceCount() + MAX_EXCESS_BACKLOG;
		boolean updated = before != null && now != null && now.service().name().equals(before.service().name());
		if (before != null && !updated) {
			this.mailbox.put(new Change(before, false, true, backlogFull));
		}
		if (now != null && !now.equals(before)) {
			this.mailbox.put(new Change(now, !updated, false, backlogFull));
		}
	}

	/** Switches to the view of the member's next run. Called on its event loop. */
	public void switchToView(CatalogView next) {
		CatalogView former = this.view;
		if (former == next) {
			return;
		}
		former.removeSubscription(this);
		this.view = next;
		next.addSubscription(this);
		Stream.concat(former.instanceKeys().stream(), next.instanceKeys().stream())
			.distinct()
			.forEach((key) -> onInstanceChanged(former.get(key), next.get(key)));
	}

	public void pause() {
		this.mailbox.pause();
	}

	public void resume() {
		this.mailbox.resume();
	}

	public void close() {
		this.view.removeSubscription(this);
		this.mailbox.close();
	}

	private void deliver(Change change) {
		CatalogInstance now = change.instance();
		CatalogInstance before = this.lastDelivered.put(change.key(), now);
		try {
			if (before == null) {
				this.listener.catalogEvent(new CatalogEvent.ServiceRegistered(now));
			}
			else if (!change.removed()) {
				this.listener.catalogEvent(
						(now.health() != before.health()) ? new CatalogEvent.HealthChanged(now, before.health())
								: new CatalogEvent.ServiceUpdated(now, before));
			}
		}
		finally {
			if (change.removed()) {
				this.lastDelivered.remove(change.key());
				this.listener.catalogEvent(new CatalogEvent.ServiceDeregistered((before != null) ? before : now));
			}
		}
	}

}
