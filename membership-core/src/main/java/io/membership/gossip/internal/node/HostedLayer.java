package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

import io.membership.Addresses;
import io.membership.channel.ChannelNetwork;
import io.membership.channel.Topic;
import io.membership.gossip.JoinAddress;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.send.Disseminator;
import io.membership.gossip.internal.state.NameOwnerCheck;
import io.membership.gossip.internal.table.AddressRules;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link ProtocolLayer} to the underlying member: forwards callbacks to the
 * layer and gives it access to the member's parts.
 */
final class HostedLayer implements GossipCore.Layer {

	private final ProtocolLayer layer;

	HostedLayer(ProtocolLayer layer) {
		this.layer = layer;
	}

	@Override
	public MailboxMetrics listeners() {
		return this.layer.listeners();
	}

	@Override
	public void bound(GossipCore core, Calls calls, GossipParts parts) {
		Memberlist onLoop = new DefaultMemberlist(core.config(), core, calls);
		this.layer.bound(parts.context.runtime(), new Access(onLoop, parts));
	}

	@Override
	public void started() {
		this.layer.started();
	}

	@Override
	public void joining() {
		this.layer.joining();
	}

	@Override
	public void joined(int reached) {
		this.layer.joined(reached);
	}

	/** Gives the layer access to the parts of the member. */
	private record Access(Memberlist memberlist, GossipParts parts) implements ProtocolLayer.Context {

		@Override
		public MemoryBudget memory() {
			return this.parts.context.memory();
		}

		@Override
		public Disseminator broadcasts() {
			return this.parts.broadcasts;
		}

		@Override
		public void receiveBroadcasts(Topic.Listener listener) {
			this.parts.layerBroadcasts = listener;
		}

		@Override
		public void flush(Runnable acknowledged) {
			this.parts.directBroadcast.flush(acknowledged);
		}

		@Override
		public ChannelNetwork channelNetwork() {
			return this.parts.channelNetwork;
		}

		@Override
		public void leave(Consumer<Runnable> farewell, Duration limit, Runnable done) {
			this.parts.leaving.announce(farewell, limit.toNanos(), done);
		}

		@Override
		public @Nullable InetSocketAddress replyAddress(byte @Nullable [] address, int port) {
			InetSocketAddress wished = AddressRules.ofWire(address, port);
			return (wished != null && this.parts.addressRules.isAnswerAllowed(wished)) ? wished : null;
		}

		@Override
		public void lookFor(String name, String address) {
			JoinAddress parsed = JoinAddress.parse(address, this.parts.context.config().network().seedPort());
			InetAddress ip = Addresses.literal(parsed.host());
			if (ip != null) {
				this.parts.reconnector.rejoin(name, new InetSocketAddress(ip, parsed.port()));
			}
		}

		@Override
		public boolean isClaimed(String name) {
			NodeRecord node = this.parts.table.get(name);
			return node != null && this.parts.claims.isClaimed(node);
		}

		@Override
		public void detach(boolean detach) {
			this.parts.transport.detach(detach);
		}

		@Override
		public void askForOwnName(InetSocketAddress address, Consumer<Boolean> answer) {
			this.parts.nameOwnerCheck.ask(this.parts.context.name(), address,
					(lives) -> answer.accept(lives == NameOwnerCheck.Answer.YES));
		}

		@Override
		public void request(Member member, byte[] request, Consumer<byte[]> answer, Consumer<IOException> failed) {
			this.parts.layerRequests.send(member.address(), request, answer, failed);
		}

		@Override
		public void answerRequests(Function<byte[], byte @Nullable []> handler) {
			this.parts.layerRequests.answerWith(handler);
		}

	}

}
