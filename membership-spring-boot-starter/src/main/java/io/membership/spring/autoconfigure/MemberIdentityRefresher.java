package io.membership.spring.autoconfigure;

import java.util.function.Supplier;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.NetworkConfig;
import io.membership.internal.spi.InternalMembership;

import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

/**
 * Derives the name and the addresses of a member again before each start that may follow
 * the restore of a checkpoint, so that every copy gets its own. Values that a customizer
 * or a bean of the application has set are retained.
 */
final class MemberIdentityRefresher implements Runnable {

	private final InternalMembership member;

	private final Supplier<MemberlistConfig> configSupplier;

	private final boolean nameFromProperties;

	private final boolean networkFromProperties;

	private volatile boolean refreshOnNextStart = SpringProperties
		.getProperty(DefaultLifecycleProcessor.CHECKPOINT_PROPERTY_NAME) != null;

	/**
	 * Records which parts of the identity come from the properties.
	 * @param derived the settings that the properties yielded when the member was created
	 * @param configSupplier maps the current properties on the current host
	 */
	MemberIdentityRefresher(InternalMembership member, MemberlistConfig derived,
			Supplier<MemberlistConfig> configSupplier) {
		this.member = member;
		this.configSupplier = configSupplier;
		this.nameFromProperties = derived.name().equals(member.name());
		this.networkFromProperties = derived.network().equals(member.memberlist().config().network());
	}

	@Override
	public void run() {
		if (this.refreshOnNextStart) {
			MemberlistConfig now = this.configSupplier.get();
			NetworkConfig network = this.networkFromProperties ? now.network()
					: this.member.memberlist().config().network();
			this.member.setIdentity(this.nameFromProperties ? now.name() : this.member.name(), network);
		}
		this.refreshOnNextStart = true;
	}

}
