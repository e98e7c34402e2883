package io.membership.jobs.rollout;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.membership.gossip.Delegates;
import io.membership.spring.internal.spi.LocalNode;

/** One instance's copy of the application's state. Each key is written once. */
interface Store {

	/** Returns the delegates of a member that uses memberlist's protocol. */
	default Delegates delegates() {
		return Delegates.none();
	}

	/** Connects the store to a running member, and completes when it can be used. */
	CompletableFuture<?> open(LocalNode node);

	void write(int key, int bytes);

	/** Completes when the writes so far have been passed on. */
	CompletableFuture<?> flush();

	Set<Integer> keys();

	/** The ways to hold state. A rollout picks one for all its instances. */
	enum Kind {

		DELEGATE(false, false, DelegateStore::new),

		CHANNEL(true, true, () -> new ChannelStore(false)),

		CHANNEL_WITH_DIGEST(true, true, () -> new ChannelStore(true)),

		CHANNEL_WITHOUT_SERF(false, true, () -> new ChannelStore(true)),

		MAP(true, true, MapStore::new),

		MAP_WITHOUT_SERF(false, true, MapStore::new);

		final boolean usesSerf;

		/**
		 * Whether a graceful stop hands every write over. If not, a write counts as
		 * acknowledged only when all instances have it.
		 */
		final boolean handsOver;

		final Supplier<Store> factory;

		Kind(boolean usesSerf, boolean handsOver, Supplier<Store> factory) {
			this.usesSerf = usesSerf;
			this.handsOver = handsOver;
			this.factory = factory;
		}

	}

}
