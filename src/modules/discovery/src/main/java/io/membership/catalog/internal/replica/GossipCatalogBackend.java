package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.catalog.CatalogBackend;
import io.membership.catalog.ServiceEntry;
import org.jspecify.annotations.Nullable;

/** Publishes the local services to the gossiped catalog. Confined to the event loop. */
public final class GossipCatalogBackend implements CatalogBackend {

	private final CatalogReplica replica;

	public GossipCatalogBackend(CatalogReplica replica) {
		this.replica = replica;
	}

	@Override
	public String name() {
		return "gossip";
	}

	@Override
	public CompletableFuture<Collection<ServiceEntry>> list() {
		List<ServiceEntry> entries = new ArrayList<>();
		this.replica.localRecord().entries().forEach((stored) -> entries.add(stored.entry()));
		return CompletableFuture.completedFuture(entries);
	}

	@Override
	public CompletableFuture<@Nullable Void> register(ServiceEntry entry) {
		this.replica.publishService(entry);
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<@Nullable Void> deregister(String id) {
		if (this.replica.localRecord().find(id) != null) {
			this.replica.withdrawService(id);
		}
		return CompletableFuture.completedFuture(null);
	}

}
