package io.membership.jobs.rollout;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.InternalChannels;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;

/** Broadcasts each write on a channel. */
final class ChannelStore implements Store, ReplicatedState {

	private final Entries entries = new Entries();

	private final boolean hasDigest;

	private StateChannel channel;

	ChannelStore(boolean hasDigest) {
		this.hasDigest = hasDigest;
	}

	@Override
	public CompletableFuture<?> open(LocalNode node) {
		Channels channels = Channels.of(node.membership());
		this.channel = channels.open(StateChannelConfig.of("store"), this);
		return InternalChannels.of(channels).whenFetched();
	}

	@Override
	public void write(int key, int bytes) {
		this.channel.broadcast(this.entries.add(key, bytes));
	}

	@Override
	public CompletableFuture<?> flush() {
		return this.channel.flush();
	}

	@Override
	public Set<Integer> keys() {
		return this.entries.keys();
	}

	@Override
	public void merge(byte[] change) {
		this.entries.merge(change);
	}

	@Override
	public byte[] snapshot() {
		return this.entries.snapshot();
	}

	@Override
	public byte[] digest() {
		return this.hasDigest ? this.entries.digest() : ReplicatedState.super.digest();
	}

	@Override
	public byte @Nullable [] difference(byte[] remoteDigest) {
		byte[] missing = this.entries.missingFrom(remoteDigest);
		return (missing.length > 0) ? missing : null;
	}

}
