package io.membership.spring.internal.lifecycle;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.membership.gossip.SeedProvider;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.CompositeSeedProvider;

/**
 * Lists the seed providers of a member, and announces it through those that need it.
 */
public final class JoinDiscovery implements CompositeSeedProvider, AutoCloseable {

	private final List<SeedProvider> parts;

	private final List<AnnouncingSeedProvider> announcingProviders;

	private final Map<SeedProvider, CompletableFuture<?>> announcements = new ConcurrentHashMap<>();

	public JoinDiscovery(List<? extends SeedProvider> providers, List<AnnouncingSeedProvider> announcingProviders) {
		this.parts = Stream.<SeedProvider>concat(providers.stream(), announcingProviders.stream()).toList();
		this.announcingProviders = List.copyOf(announcingProviders);
	}

	@Override
	public List<SeedProvider> parts() {
		return this.parts;
	}

	@Override
	public CompletableFuture<?> whenAnnounced(SeedProvider part) {
		return this.announcingProviders.contains(part)
				? this.announcements.computeIfAbsent(part, (key) -> new CompletableFuture<>())
				: CompletableFuture.completedFuture(null);
	}

	/** Counts the failed announcements of all providers since the member was created. */
	public long announcementFailures() {
		return this.announcingProviders.stream().mapToLong(AnnouncingSeedProvider::backgroundFailures).sum();
	}

	void announce(String name, InetSocketAddress advertised) {
		for (AnnouncingSeedProvider provider : this.announcingProviders) {
			provider.announce(name, advertised);
			whenAnnounced(provider).complete(null);
		}
	}

	@Override
	public void close() {
		this.announcements.clear();
		this.announcingProviders.forEach(AnnouncingSeedProvider::close);
	}

}
