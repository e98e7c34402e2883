package io.membership.channel.internal.state;

import java.util.function.BooleanSupplier;

import io.membership.channel.StateChannelConfig;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;

/**
 * What all parts of one {@link Channel} share.
 *
 * @param closed returns whether the channel has been closed
 */
record ChannelContext(ExtensionHost host, StateChannelConfig config, ChannelCounters metrics, Holders holders,
		StateCalls stateCalls, BooleanSupplier closed) {

	String name() {
		return this.config.name();
	}

	String localName() {
		return this.host.name();
	}

	NodeRuntime runtime() {
		return this.host.runtime();
	}

	boolean isClosed() {
		return this.closed.getAsBoolean();
	}

	/** Returns the size of the largest state that this member accepts in one message. */
	long sizeLimit() {
		return Math.min(this.host.memory().share(MemoryBudget.Use.STREAMS).limit(), this.config.maxStateBytes());
	}

	/** Names the setting that limits the size of a state on this member. */
	String adviseOnSize() {
		if (this.stateCalls.isPaged()) {
			return "If membership.limits.memory is below 12MB, raise it so that a page of the state fits.";
		}
		long limit = sizeLimit();
		return "If the state is larger than " + limit + " bytes, "
				+ ((limit < this.config.maxStateBytes()) ? "raise membership.limits.memory."
						: "raise StateChannelConfig.maxStateBytes, up to 19 MiB, or transfer it in pages.");
	}

}
