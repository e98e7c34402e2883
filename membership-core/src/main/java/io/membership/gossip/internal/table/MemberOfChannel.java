package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.channel.ChannelMember;
import io.membership.gossip.Member;

/**
 * A member as the channels of memberlist's protocol see it.
 *
 * @param member the member
 */
public record MemberOfChannel(Member member) implements ChannelMember {

	@Override
	public String name() {
		return this.member.name();
	}

	@Override
	public InetSocketAddress address() {
		return this.member.address();
	}

	@Override
	public Map<String, String> tags() {
		return Map.of();
	}

	/** Memberlist's protocol does not tell, so every member counts. */
	@Override
	public boolean channels() {
		return true;
	}

	@Override
	public boolean isPresent() {
		return this.member.status().isPresent();
	}

	@Override
	public boolean hasLeft() {
		return this.member.status() == MemberStatus.LEFT;
	}

	@Override
	public boolean hasFailed() {
		return this.member.status() == MemberStatus.FAILED;
	}

}
