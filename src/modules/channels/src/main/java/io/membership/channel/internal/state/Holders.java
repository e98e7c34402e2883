package io.membership.channel.internal.state;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.channel.internal.Audience;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.MemberDetails;
import org.jspecify.annotations.Nullable;

/**
 * Knows which other members hold the state of one channel, or can. The catch-up, the
 * repair, the handover and the fan-out of changes all ask this class. Whether a holder's
 * copy is complete is learned in each exchange. Confined to the event loop.
 */
final class Holders {

	/** Sorts older members first. */
	static final Comparator<ClusterMember> BY_AGE = Comparator
		.comparingLong((ClusterMember each) -> MemberDetails.of(each).runId())
		.thenComparing(ClusterMember::name);

	/** How long a holder that cannot be reached is assumed to be running. */
	private static final long UNREACHABLE_NANOS = Duration.ofMinutes(5).toNanos();

	/** How long a member that has not opened the channel is not asked again. */
	private static final long DECLINE_VALIDITY_NANOS = Duration.ofSeconds(10).toNanos();

	private final ExtensionHost host;

	private final Audience audience;

	/** The present members that can hold the state. */
	private final Map<String, ClusterMember> present = new LinkedHashMap<>();

	/** The present members that have not opened the channel, and when they said so. */
	private final Map<String, Long> declinedAtNanos = new HashMap<>();

	/** The failed holders whose processes may still be running, and since when. */
	private final Map<String, Long> unreachableSinceNanos = new LinkedHashMap<>();

	private @Nullable ClusterMember self;

	Holders(ExtensionHost host, Audience audience) {
		this.host = host;
		this.audience = audience;
	}

	/**
	 * Applies a change of any member.
	 * @param known {@code false} if it has been removed from the member list
	 * @return whether it has appeared as a possible holder
	 */
	boolean update(ClusterMember member, boolean known) {
		String name = member.name();
		MemberDetails details = MemberDetails.of(member);
		if (name.equals(this.host.name())) {
			this.self = member;
			return false;
		}
		if (known && member.isPresent() && details.supportsChannels() && isInScope(name)) {
			// memberlist's protocol has no tags, so a peer whose join a Go member has
			// relayed looks like a Go member itself. Only asking it can tell them apart.
			this.host.requestCapabilitiesIfUnknown(name);
			this.unreachableSinceNanos.remove(name);
			ClusterMember before = this.present.put(name, member);
			if (before != null && MemberDetails.of(before).runId() != details.runId()) {
				this.declinedAtNanos.remove(name);
			}
			return before == null;
		}
		boolean mayHold = this.present.remove(name) != null && this.host.isSupportedBy(name);
		boolean declined = this.declinedAtNanos.remove(name) != null;
		if (member.status() != MemberStatus.FAILED || details.failureConfirmed()) {
			this.unreachableSinceNanos.remove(name);
		}
		else if (mayHold && !declined) {
			forgetLongUnreachable();
			this.unreachableSinceNanos.put(name, this.host.runtime().nanoTime());
		}
		return false;
	}

	/** Only a member that announces another scope is known not to hold the state. */
	boolean isInScope(String member) {
		return this.audience.scope() == null || includesScope(this.host.scopeOf(member));
	}

	private boolean includesScope(@Nullable String announced) {
		return announced == null || this.audience.scope() == null || announced.equals(this.audience.scope());
	}

	/** Returns whether a catch-up need not wait long for a member. */
	boolean isBystander(ClusterMember member) {
		return this.audience.bystander().test(member, this.host.scopeOf(member.name()));
	}

	/** Returns the present members that can hold the state. */
	Collection<ClusterMember> present() {
		return this.present.values();
	}

	@Nullable ClusterMember get(String name) {
		return this.present.get(name);
	}

	/** Returns a present member if it is known to understand the exchange. */
	@Nullable ClusterMember getIfSupported(String name) {
		return this.host.isSupportedBy(name) ? get(name) : null;
	}

	/** Returns the peers for a repair, if possible only those that have not declined. */
	List<ClusterMember> likely() {
		List<ClusterMember> peers = present().stream().filter((peer) -> this.host.isSupportedBy(peer.name())).toList();
		List<ClusterMember> likely = peers.stream()
			.filter((peer) -> !this.declinedAtNanos.containsKey(peer.name()))
			.toList();
		return likely.isEmpty() ? peers : likely;
	}

	/** Returns a holder that has failed recently, and may only be cut off or paused. */
	Optional<String> unreachable() {
		forgetLongUnreachable();
		return this.unreachableSinceNanos.keySet().stream().findFirst();
	}

	/**
	 * Describes a failed member that may hold an application's state, and is known to be
	 * running. Any other failed member may be a lost host, whose replacement must start.
	 */
	Optional<String> hidden() {
		return this.audience.confirmsFlush() ? this.host.findHiddenMember(this::includesScope) : Optional.empty();
	}

	/**
	 * Records that a member has not opened the channel. If it does so later, it begins an
	 * exchange itself.
	 * @return whether that is new
	 */
	boolean onDeclined(String member) {
		return this.present.containsKey(member)
				&& this.declinedAtNanos.put(member, this.host.runtime().nanoTime()) == null;
	}

	boolean hasJustDeclined(String member) {
		Long declinedAt = this.declinedAtNanos.get(member);
		return declinedAt != null && this.host.runtime().nanoTime() - declinedAt < DECLINE_VALIDITY_NANOS;
	}

	/** Records that a member has shown that it has the channel open. */
	void onChannelUsedBy(String member) {
		this.declinedAtNanos.remove(member);
	}

	boolean isOlderThanSelf(ClusterMember other) {
		return this.self == null || BY_AGE.compare(other, this.self) < 0;
	}

	private void forgetLongUnreachable() {
		long now = this.host.runtime().nanoTime();
		this.unreachableSinceNanos.values().removeIf((since) -> now - since > UNREACHABLE_NANOS);
	}

}
