package io.membership.coordination;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.runtime.NodeRuntime;
import io.membership.runtime.StableHash;
import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which members offer to do which work: this member's copy of what all members share.
 * Each one writes its own entry only, which grows during a run and is replaced in the
 * next one. Confined to the event loop, except for {@link #has}. <pre>
 *  01 | member, run, number of keys, hash of each key | ...
 * </pre>
 */
final class OwnerCandidates implements ReplicatedState {

	/** Maximum number of keys per member. */
	static final int MAX_KEYS = 1000;

	private static final int FORMAT = 1;

	private static final int MAX_NAME_BYTES = 255;

	/** Half of the bits tell keys apart well enough. */
	private static final int HASH_SHIFT = 32;

	/** Maximum tolerated clock skew between two members. */
	private static final Duration CLOCK_DIFFERENCE = Duration.ofDays(1);

	/** Number of early exchanges after the first peer appears. */
	private static final int QUESTIONS = 5;

	private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(1);

	private static final Logger logger = LoggerFactory.getLogger(OwnerCandidates.class);

	/**
	 * The keys for which a member is a candidate.
	 * 
	 * @param run number of its run, higher for a later one
	 * @param keys the hashes of the keys
	 */
	private record Offer(long run, SortedSet<Long> keys) {

		private boolean isCoveredBy(Offer other) {
			return other.run > this.run || (other.run == this.run && other.keys.containsAll(this.keys));
		}

	}

	private final String self;

	private final long runId;

	private final NodeRuntime runtime;

	private final Map<String, Offer> offers = new ConcurrentSkipListMap<>();

	/** The other members that have not left. */
	private final Set<String> members = new HashSet<>();

	private @Nullable StateChannel channel;

	OwnerCandidates(String self, long runId, NodeRuntime runtime) {
		this.self = self;
		this.runId = runId;
		this.runtime = runtime;
	}

	/** Returns whether a member is a candidate for a key. Thread-safe. */
	boolean has(String member, String key) {
		Offer offer = this.offers.get(member);
		return offer != null && offer.keys().contains(hash(key));
	}

	boolean isOpen() {
		return this.channel != null;
	}

	void channel(StateChannel opened) {
		this.channel = opened;
	}

	/** Makes this member a candidate for these keys and announces the new ones. */
	void offer(Collection<String> keys) {
		SortedSet<Long> hashes = new TreeSet<>();
		keys.forEach((key) -> hashes.add(hash(key)));
		Offer before = this.offers.get(this.self);
		if (before == null || !before.keys().equals(hashes)) {
			announce(new Offer((before != null) ? before.run() : this.runId, hashes));
		}
	}

	private void announce(Offer own) {
		this.offers.put(this.self, own);
		if (this.channel != null) {
			this.channel.broadcast(append(new ByteWriter().u8(FORMAT), this.self, own).toByteArray());
		}
	}

	private static long hash(String key) {
		return StableHash.of(key) >>> HASH_SHIFT;
	}

	@Override
	public void merge(byte[] change) {
		try {
			ByteReader in = new ByteReader(change, 0);
			int format = in.u8();
			while (format == FORMAT && !in.isAtEnd()) {
				String member = in.text(MAX_NAME_BYTES);
				long run = in.number();
				SortedSet<Long> keys = new TreeSet<>();
				for (int left = in.count(MAX_KEYS); left > 0; left--) {
					keys.add(in.number());
				}
				merge(member, new Offer(run, keys));
			}
		}
		catch (WireException ex) {
			logger.atDebug()
				.addKeyValue("reason", ex.getMessage())
				.log("Rejected offers of other members: {}", ex.getMessage());
		}
	}

	private void merge(String member, Offer offer) {
		Offer known = this.offers.get(member);
		long latest = this.runtime.wallClock().plus(CLOCK_DIFFERENCE).toEpochMilli();
		if (offer.run() < 0 || offer.run() > latest || (known != null && offer.isCoveredBy(known))) {
			return;
		}
		if (member.equals(this.self) && known != null) {
			// the clock was set back since the last run, or the entry is forged
			announce(new Offer(offer.run() + 1, known.keys()));
		}
		else if (this.members.contains(member)) {
			SortedSet<Long> keys = new TreeSet<>(offer.keys());
			if (known != null && known.run() == offer.run()) {
				keys.addAll(known.keys());
			}
			if (keys.size() <= MAX_KEYS) {
				this.offers.put(member, new Offer(offer.run(), keys));
			}
		}
	}

	private static ByteWriter append(ByteWriter out, String member, Offer offer) {
		out.text(member).number(offer.run()).number(offer.keys().size());
		offer.keys().forEach(out::number);
		return out;
	}

	@Override
	public byte[] snapshot() {
		ByteWriter out = new ByteWriter().u8(FORMAT);
		this.offers.forEach((member, offer) -> append(out, member, offer));
		return out.toByteArray();
	}

	@Override
	public void memberChanged(ClusterMember member, boolean known) {
		if (member.name().equals(this.self)) {
			return;
		}
		if (!known || member.hasLeft()) {
			this.members.remove(member.name());
			this.offers.remove(member.name());
		}
		else if (this.members.add(member.name()) && this.members.size() == 1) {
			Offer own = this.offers.get(this.self);
			if (own != null) {
				// it was made while this member was alone
				announce(own);
			}
			ask(QUESTIONS);
		}
	}

	/** The member that is asked may not know this one yet, and then does not answer. */
	private void ask(int left) {
		if (left > 0 && this.offers.size() <= 1 && this.channel != null) {
			this.channel.exchangeSoon();
			this.runtime.schedule(BETWEEN_QUESTIONS.toNanos(), () -> ask(left - 1));
		}
	}

}
