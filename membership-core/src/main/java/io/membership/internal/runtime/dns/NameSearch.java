package io.membership.internal.runtime.dns;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Asks for a name in each search domain, and decides what it means if some questions fail
 * and none finds a record. Used once.
 */
public final class NameSearch {

	/**
	 * The next question does not wait longer for its turn, so that the timeouts of a dead
	 * name server do not add up.
	 */
	private static final Duration PATIENCE = Duration.ofMillis(100);

	/**
	 * Docker forwards the name of a container that is not running, and replies SERVFAIL
	 * if that fails, as it does on an internal network.
	 */
	static final String DOCKER = "127.0.0.11";

	/**
	 * Replies SERVFAIL or REFUSED for the names that it does not forward: those without a
	 * domain, and those of multicast DNS.
	 */
	private static final String SYSTEMD_RESOLVED = "127.0.0.53";

	private final SearchDomains domains;

	private final List<String> names;

	/** The candidates of which a server has said that they have no records. */
	private final Set<String> absent = new HashSet<>();

	/**
	 * Prepares a search.
	 * @param names the spellings of one name, the preferred one first
	 */
	public NameSearch(SearchDomains domains, List<String> names) {
		this.domains = domains;
		this.names = names;
	}

	/**
	 * Returns the names to ask for. Their order is the same in each search, so that one
	 * timeout does not make a fallback permanent.
	 */
	public List<String> candidates() {
		return this.names.stream().flatMap((name) -> this.domains.expand(name).stream()).distinct().toList();
	}

	/**
	 * Returns the records of the first candidate that has any, or none if the name does
	 * not exist. Blocks.
	 * @throws InconclusiveLookupException if a question has failed, but would also fail
	 * in a working system for a name that does not exist yet
	 * @throws IOException if a question that matters has failed
	 */
	public <T> List<T> find(Query<T> query) throws IOException {
		Map<String, PendingLookup<T>> lookups = new LinkedHashMap<>();
		for (String candidate : candidates()) {
			if (lookups.values().stream().noneMatch(PendingLookup::hasFoundRecords)) {
				PendingLookup<T> lookup = new PendingLookup<>(() -> query.ask(candidate));
				lookups.put(candidate, lookup);
				lookup.endsWithin(PATIENCE);
			}
		}
		Map<String, IOException> failures = new LinkedHashMap<>();
		for (Map.Entry<String, PendingLookup<T>> lookup : lookups.entrySet()) {
			try {
				List<T> records = lookup.getValue().records();
				if (!records.isEmpty()) {
					return records;
				}
				this.absent.add(lookup.getKey());
			}
			catch (IOException ex) {
				failures.put(lookup.getKey(), ex);
			}
		}
		for (Map.Entry<String, IOException> failure : failures.entrySet()) {
			if (!isHarmless(failure.getKey(), failure.getValue())) {
				// A cluster without upstream servers answers for its own domain, which
				// comes first, and fails for the others.
				boolean expected = this.absent.contains(candidates().getFirst()) || uses(DOCKER);
				throw expected ? new InconclusiveLookupException(failure.getValue()) : failure.getValue();
			}
		}
		return List.of();
	}

	/** Returns whether a candidate whose question has failed cannot be the name meant. */
	private boolean isHarmless(String candidate, IOException failure) {
		boolean withoutDomain = dotsOf(candidate) == 0;
		if (failure instanceof ErrorReplyException && ((withoutDomain && uses(DOCKER))
				|| (uses(SYSTEMD_RESOLVED) && (withoutDomain || isMulticastName(candidate))))) {
			return true;
		}
		if (this.absent.isEmpty()) {
			return false;
		}
		// A server refuses the names outside its zones.
		return withoutDomain || (failure instanceof ErrorReplyException reply && reply.isRefusal())
				|| (!this.names.contains(candidate) && this.absent.containsAll(this.names)
						&& isComplete(this.names.getLast()));
	}

	/** A search domain such as corp.local is forwarded, so its errors are an outage. */
	private boolean isMulticastName(String name) {
		return isIn("local", name) && this.domains.domains().stream().noneMatch((domain) -> isIn(domain, name));
	}

	private static boolean isIn(String domain, String name) {
		return name.matches("(?i).*\\." + Pattern.quote(domain.replaceFirst("\\.$", "")) + "\\.?");
	}

	/** Returns whether a name evidently needs no search domain. */
	private boolean isComplete(String name) {
		return dotsOf(name) >= Math.max(2, this.domains.ndots())
				|| this.domains.domains().stream().anyMatch((domain) -> name.endsWith("." + domain));
	}

	/** Counts the dots between labels, except those of a service and its protocol. */
	private static long dotsOf(String name) {
		return name.replaceAll("^_[^.]*\\._[^.]*\\.|\\.$", "").chars().filter((character) -> character == '.').count();
	}

	private boolean uses(String nameServer) {
		return this.domains.nameServers().contains(nameServer);
	}

	/** Asks for the records of exactly one name. */
	@FunctionalInterface
	public interface Query<T> {

		List<T> ask(String name) throws IOException;

	}

}
