package io.membership.spring.internal.lifecycle;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.gossip.Diagnosis;
import io.membership.gossip.SeedProvider;
import io.membership.seeds.internal.AnnouncingSeedProvider;
import io.membership.seeds.internal.CompositeSeedProvider;

/**
 * Combines the seed providers of a member, and announces it through those that need it.
 */
public final class JoinDiscovery implements SeedProvider, AutoCloseable {

	private final AtomicLong failures = new AtomicLong();

	private final SeedProvider all;

	private final List<AnnouncingSeedProvider> announcing;

	public JoinDiscovery(List<? extends SeedProvider> providers, List<AnnouncingSeedProvider> announcing) {
		List<SeedProvider> parts = new ArrayList<>(providers);
		parts.addAll(announcing);
		parts.replaceAll((part) -> new Counted(part, this.failures));
		this.all = (parts.size() == 1) ? parts.get(0) : new CompositeSeedProvider(parts);
		this.announcing = List.copyOf(announcing);
	}

	@Override
	public List<String> seeds() throws Exception {
		return this.all.seeds();
	}

	@Override
	public String description() {
		return this.all.description();
	}

	@Override
	public List<Diagnosis.Provider> answers() {
		return this.all.answers();
	}

	/**
	 * Counts the failed lookups and announcements of all providers.
	 * @return the number since the member was created
	 */
	public long failures() {
		return this.failures.get()
				+ this.announcing.stream().mapToLong(AnnouncingSeedProvider::backgroundFailures).sum();
	}

	void announce(String name, InetSocketAddress advertised) {
		this.announcing.forEach((provider) -> provider.announce(name, advertised));
	}

	@Override
	public void close() {
		this.announcing.forEach(AnnouncingSeedProvider::close);
	}

	/** Counts the failures of one provider, which a composite hides. */
	private record Counted(SeedProvider provider, AtomicLong failures) implements SeedProvider {

		@Override
		public List<String> seeds() throws Exception {
			try {
				return this.provider.seeds();
			}
			catch (Exception ex) {
				this.failures.incrementAndGet();
				throw ex;
			}
		}

		@Override
		public String description() {
			return this.provider.description();
		}

		@Override
		public List<Diagnosis.Provider> answers() {
			return this.provider.answers();
		}

	}

}
