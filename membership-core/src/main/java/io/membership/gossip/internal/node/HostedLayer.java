package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.Addresses;
import io.membership.channel.ChannelNetwork;
import io.membership.gossip.JoinAddress;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.send.BroadcastQueue;
import io.membership.gossip.internal.state.NameOwnerCheck;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.gossip.internal.table.AddressRules;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.MemoryBudget;
import io.membership.wire.Message;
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
		public BroadcastQueue newQueue() {
			return this.parts.broadcasts.newQueue();
		}

		@Override
		public BroadcastQueue newOrderedQueue() {
			return this.parts.broadcasts.newOrderedQueue();
		}

		@Override
		public ChannelNetwork channelNetwork() {
			return this.parts.channelNetwork;
		}

		@Override
		public boolean sendToSponsor(byte[] message) {
			return this.parts.sponsor.tell(message);
		}

		@Override
		public boolean endSponsorship(String name) {
			return this.parts.introductions.endSponsorship(name);
		}

		@Override
		public void leave(Supplier<byte[]> farewell, Duration limit, Runnable told) {
			this.parts.leaving.announce(() -> new Message.User(farewell.get()), limit.toNanos(), told);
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
		public void exchangeState(Member member, Consumer<@Nullable IOException> ended) {
			this.parts.pushPull.exchange(member.address(), false, new PushPull.Outcome() {

				@Override
				public void succeeded(PushPull.Merged merged) {
					ended.accept(null);
				}

				@Override
				public void failed(IOException cause) {
					ended.accept(cause);
				}

			});
		}

		@Override
		public void request(Member member, byte[] request, Consumer<byte[]> answer, Consumer<IOException> failed) {
			this.parts.layerRequests.send(member.address(), request, answer, failed);
		}

		@Override
		public void answerRequests(Function<byte[], byte @Nullable []> handler) {
			this.parts.layerRequests.answerWith(handler);
		}

		@Override
		public void catchUp() {
			this.parts.pushPull.now(1);
		}

	}

}
