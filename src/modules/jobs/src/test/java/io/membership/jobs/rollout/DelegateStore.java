package io.membership.jobs.rollout;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.UserDelegate;
import io.membership.spring.internal.spi.LocalNode;

/** Sends each write to the known members once, and leaves the rest to push/pull. */
final class DelegateStore implements Store, UserDelegate {

	private final Entries entries = new Entries();

	private Memberlist memberlist;

	private CompletableFuture<?> latestWrite = CompletableFuture.completedFuture(null);

	@Override
	public Delegates delegates() {
		return Delegates.none().withUser(this);
	}

	@Override
	public CompletableFuture<?> open(LocalNode node) {
		this.memberlist = node.memberlist();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public void write(int key, int bytes) {
		byte[] change = this.entries.add(key, bytes);
		this.latestWrite = CompletableFuture.allOf(this.memberlist.gossipMembers()
			.stream()
			.filter((member) -> !member.name().equals(this.memberlist.name()))
			.map((member) -> this.memberlist.sendReliable(member, change))
			.toArray(CompletableFuture[]::new));
	}

	@Override
	public CompletableFuture<?> flush() {
		return this.latestWrite;
	}

	@Override
	public Set<Integer> keys() {
		return this.entries.keys();
	}

	@Override
	public void message(byte[] message) {
		this.entries.merge(message);
	}

	@Override
	public byte[] localState(boolean join) {
		return this.entries.snapshot();
	}

	@Override
	public void mergeRemoteState(byte[] state, boolean join) {
		this.entries.merge(state);
	}

}
