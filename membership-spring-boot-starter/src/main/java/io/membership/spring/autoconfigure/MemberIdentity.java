package io.membership.spring.autoconfigure;

import java.util.function.Supplier;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.internal.InternalMembership;

import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

/**
 * Derives the name and the addresses of a member again before each start that may follow
 * the restore of a checkpoint, so that every copy gets its own. Values that a customizer
 * or a bean of the application has set are retained.
 */
final class MemberIdentity implements Runnable {

	private final InternalMembership member;

	private final Supplier<MemberlistConfig> source;

	private final boolean derivedName;

	private final boolean derivedNetwork;

	private volatile boolean stale = SpringProperties
		.getProperty(DefaultLifecycleProcessor.CHECKPOINT_PROPERTY_NAME) != null;

	/**
	 * Records which parts of the identity come from the properties.
	 * @param derived what the source returned when the member was created
	 * @param source maps the current properties on the current host
	 */
	MemberIdentity(InternalMembership member, MemberlistConfig derived, Supplier<MemberlistConfig> source) {
		this.member = member;
		this.source = source;
		this.derivedName = derived.name().equals(member.name());
		this.derivedNetwork = derived.network().equals(member.memberlist().config().network());
	}

	@Override
	public void run() {
		if (this.stale) {
			MemberlistConfig now = this.source.get();
			NetworkConfig network = this.derivedNetwork ? now.network() : this.member.memberlist().config().network();
			this.member.setIdentity(this.derivedName ? now.name() : this.member.name(), network);
		}
		this.stale = true;
	}

}
