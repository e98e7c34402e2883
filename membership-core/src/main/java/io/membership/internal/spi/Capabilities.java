package io.membership.internal.spi;

import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.internal.wire.Message;

/**
 * What one run of a member has announced about this library's extensions.
 *
 * @param name the name of the member
 * @param runId the id of its run, or 0 if it has announced none
 * @param channels whether it has a {@link ProtocolExtension}
 * @param links whether it accepts links
 */
public record Capabilities(String name, long runId, boolean channels, boolean links) {

	/** Returns those of a member that the gossip layer has returned. */
	public static Capabilities of(Member member) {
		return of(((DefaultMember) member).state());
	}

	public static Capabilities of(Message.NodeState state) {
		int flags = state.extensions();
		return new Capabilities(state.name(), state.run(), (flags & Message.Alive.CAPABILITY_CHANNELS) != 0,
				(flags & Message.Alive.CAPABILITY_LINKS) != 0);
	}

}
