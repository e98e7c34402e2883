package io.membership.catalog.internal.replica;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.membership.catalog.CatalogEvent;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogListener;
import io.membership.catalog.internal.replica.CatalogView.Key;
import io.membership.internal.runtime.Mailbox;
import io.membership.internal.runtime.MailboxMetrics;

/**
 * Delivers changes in the catalog to one listener. The mailbox holds the keys of changed
 * instances rather than events, and each delivery compares the last delivered state with
 * the current one. No change is lost, and the mailbox is bounded by the size of the
 * catalog.
 */
public final class CatalogSubscription implements Consumer<Key> {

	/** The event is computed at delivery, so one entry per key is enough. */
	private static final class CoalesceByKey implements Mailbox.OverflowPolicy<Key> {

		@Override
		public Object key(Key changed) {
			return changed;
		}

		@Override
		public Key merge(Key first, Key last) {
			return first;
		}

	}

	private volatile CatalogView view;

	private final CatalogListener listener;

	private final Mailbox<Key> mailbox;

	/** The last delivered state; used by one delivery at a time. */
	private final Map<Key, CatalogInstance> lastDelivered = new HashMap<>();

	/** Instances of the previous view, which the current one holds as other objects. */
	private final Set<Key> carriedOver = ConcurrentHashMap.newKeySet();

	public CatalogSubscription(CatalogView view, CatalogListener listener, Executor executor,
			MailboxMetrics mailboxMetrics, LongSupplier clock) {
		this.view = view;
		this.listener = listener;
		this.mailbox = new Mailbox<>(listener.getClass().getName(), this, executor, new Mailbox.Limits(0, 0),
				new CoalesceByKey(), mailboxMetrics, clock);
	}

	/**
	 * Schedules the delivery of a changed instance. While paused, it waits for
	 * {@link #resume()}.
	 */
	public void onInstanceChanged(Key key) {
		this.mailbox.put(key);
	}

	/** Switches to the view of the member's next run. */
	public void switchToView(CatalogView next) {
		CatalogView former = this.view;
		if (former == next) {
			return;
		}
		this.carriedOver.addAll(former.instanceKeys());
		this.view = next;
		next.addSubscription(this);
		former.instanceKeys().forEach(this::onInstanceChanged);
		next.instanceKeys().forEach(this::onInstanceChanged);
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

	@Override
	@SuppressWarnings("ReferenceEquality") // the view replaces an instance at each change
	public void accept(Key key) {
		CatalogInstance now = this.view.get(key);
		boolean carried = this.carriedOver.remove(key);
		CatalogInstance before = (now != null) ? this.lastDelivered.put(key, now) : this.lastDelivered.remove(key);
		if (now == null) {
			if (before != null) {
				this.listener.catalogEvent(new CatalogEvent.ServiceDeregistered(before));
			}
		}
		else if (before == null) {
			this.listener.catalogEvent(new CatalogEvent.ServiceRegistered(now));
		}
		else if (!now.service().name().equals(before.service().name())) {
			this.listener.catalogEvent(new CatalogEvent.ServiceDeregistered(before));
			this.listener.catalogEvent(new CatalogEvent.ServiceRegistered(now));
		}
		else if (now.health() != before.health()) {
			this.listener.catalogEvent(new CatalogEvent.HealthChanged(now, before.health()));
		}
		else if (carried ? !now.equals(before) : now != before) {
			// even if they are equal: the listener may have looked up a state in between
			this.listener.catalogEvent(new CatalogEvent.ServiceUpdated(now, before));
		}
	}

}
