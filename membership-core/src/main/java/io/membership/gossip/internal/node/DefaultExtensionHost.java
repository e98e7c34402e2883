package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.rules.Formulas;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.Transfer;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/** Implements {@link ExtensionHost} with the parts of one run. */
final class DefaultExtensionHost implements ExtensionHost {

	/** Estimated memory of an outbound stream, without its message. */
	private static final int STREAM_OVERHEAD_BYTES = 8192;

	private final Map<InetSocketAddress, Integer> streamsByRecipient = new HashMap<>();

	private final GossipParts parts;

	private final LoopCalls loopCalls;

	private long unsentBytes;

	DefaultExtensionHost(GossipParts parts, LoopCalls loopCalls) {
		this.parts = parts;
		this.loopCalls = loopCalls;
	}

	@Override
	public String name() {
		return this.parts.context.name();
	}

	@Override
	public long runId() {
		return this.parts.context.runId();
	}

	@Override
	public NodeRuntime runtime() {
		return this.parts.context.runtime();
	}

	@Override
	public MemoryBudget memory() {
		return this.parts.context.memory();
	}

	@Override
	public RunningListeners runningListeners() {
		return this.parts.context.runningListeners();
	}

	@Override
	public LoopCalls loopCalls() {
		return this.loopCalls;
	}

	@Override
	public void checkTagFits() {
		this.parts.channelSupport.checkTagFits();
	}

	@Override
	public void setTagRequired(boolean required) {
		this.parts.channelSupport.setTagRequired(required);
	}

	@Override
	public void announceTagChange() {
		this.parts.channelSupport.announceTagChange();
	}

	@Override
	public void announceScope(@Nullable String scope) {
		this.parts.channelSupport.announceScope(scope);
	}

	@Override
	public @Nullable String scopeOf(String member) {
		NodeRecord node = this.parts.table.get(member);
		return (node != null) ? this.parts.channelSupport.taggedScope(WireBytes.orEmpty(node.state().meta())) : null;
	}

	@Override
	public boolean isRejoining() {
		return this.parts.transport.wasNameLostWithin(this.parts.context.config().seeds().grace());
	}

	@Override
	public List<ClusterMember> members() {
		return this.parts.members.get();
	}

	@Override
	public boolean isSupportedBy(String member) {
		NodeRecord node = this.parts.table.get(member);
		return node != null && node.supportsExtension(Message.Alive.CAPABILITY_CHANNELS);
	}

	@Override
	public ArrivalSteps arrival() {
		return this.parts.arrival;
	}

	@Override
	public boolean isUnreachable() {
		return this.parts.context.addressStatus().isUnreachable();
	}

	@Override
	public Optional<String> findHiddenMember(Predicate<@Nullable String> scope) {
		return this.parts.seedAliases
			.findHiddenMember((node) -> (node.extensions() & Message.Alive.CAPABILITY_CHANNELS) != 0
					&& scope.test(this.parts.channelSupport.taggedScope(WireBytes.orEmpty(node.meta()))));
	}

	@Override
	public long scaleInterval(long intervalNanos, int members) {
		return Formulas.pushPullIntervalNanos(intervalNanos, members);
	}

	@Override
	public void sendOnLink(String member, InetSocketAddress to, Transfer<ExtensionMessage> transfer) {
		this.parts.links.send(member, to, transfer);
	}

	@Override
	public int maxMessageBytes() {
		return this.parts.sender.maxMessageBytes();
	}

	@Override
	public void sendPacket(InetSocketAddress to, ExtensionMessage message) {
		// A peer may still be listed at the address that this member has taken over. This
		// member would receive a packet for that peer itself, and forward it forever.
		if (!to.equals(this.parts.localAddress.advertised())) {
			this.parts.sender.sendExtension(to, message);
		}
	}

	@Override
	public void sendOnStream(InetSocketAddress to, ExtensionMessage message, Runnable sent,
			Consumer<IOException> failed) {
		NodeContext context = this.parts.context;
		int size = message.length() + STREAM_OVERHEAD_BYTES;
		if (this.streamsByRecipient.containsKey(to)
				&& this.unsentBytes + size > context.memory().share(MemoryBudget.Use.STREAMS).limit()) {
			context.refusals().recordDrop(TransportDrop.BYTE_BUDGET, Addresses.format(to));
			context.runtime().execute(() -> failed.accept(new IOException("too many messages are waiting to be sent")));
			return;
		}
		this.unsentBytes += size;
		this.streamsByRecipient.merge(to, 1, Integer::sum);
		this.parts.streams.send(to, message, context.config().transport().tcpTimeout(), () -> {
			onStreamEnded(to, size);
			sent.run();
		}, (cause) -> {
			onStreamEnded(to, size);
			failed.accept(cause);
		});
	}

	private void onStreamEnded(InetSocketAddress to, int size) {
		this.unsentBytes -= size;
		this.streamsByRecipient.computeIfPresent(to, (address, count) -> (count == 1) ? null : count - 1);
	}

	@Override
	public void requestCapabilitiesIfUnknown(String member) {
		this.parts.capabilityRepair.requestIfUnknown(member);
	}

	@Override
	public void sendLocalAliveTo(String member) {
		this.parts.stateRepair.sendLocalAliveTo(member);
	}

	@Override
	public BacklogCounter backlog() {
		return this.parts.context.topicBacklog();
	}

	@Override
	public void recordInvalidChannelMessage() {
		this.parts.context.metrics().increment(GossipDrop.CHANNEL_MESSAGE_INVALID);
	}

}
