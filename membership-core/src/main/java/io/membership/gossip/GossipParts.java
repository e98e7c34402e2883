package io.membership.gossip;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.Executor;

import io.membership.channel.ChannelFigures;
import io.membership.channel.ChannelNetwork;
import io.membership.channel.ChannelSupport;
import io.membership.channel.Channels;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.multicast.Multicast;
import io.membership.multicast.MulticastNetwork;
import io.membership.runtime.LimitedExecutor;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.runtime.Subscribers;
import io.membership.wire.CodecSettings;
import io.membership.wire.Message;
import io.membership.wire.PacketCodec;
import io.membership.wire.StreamCodec;
import org.jspecify.annotations.Nullable;

/**
 * Builds the parts of one member, from the sockets up, and passes each part its
 * collaborators. Where two parts need each other, the earlier one gets a callback to the
 * later one; these callbacks are the private methods at the end. Parts exist only while
 * the sockets are bound.
 */
final class GossipParts {

	private static final int MAX_PACKET_DECOMPRESSED = 256 * 1024;

	private static final int MAX_STREAM_DECOMPRESSED = 40 * 1024 * 1024;

	private static final int VETO_THREADS = 2;

	final NodeContext context;

	final LocalAddress local;

	final DetachableTransport transport;

	final MemberTable table;

	/** The members that this one knew when it was shut down, until the start. */
	private @Nullable MemberTable former;

	final AckHandlers acks;

	final Multicast multicast;

	final BroadcastQueues queues;

	final BroadcastRouter broadcasts;

	final UserBroadcasts userBroadcasts;

	final PacketSender sender;

	final Streams streams;

	final ChannelNetwork channelNetwork;

	/** The channels of the application; {@code null} if there is a layer with its own. */
	final @Nullable Channels channels;

	final Delegation delegation;

	/** Asks the application for its metadata. */
	final Executor metadataQuestions;

	private final @Nullable SuppliedBroadcasts supplied;

	final AddressRules addressRules;

	final Pinger pinger;

	final NameInquiry nameInquiry;

	final NameClaims claims;

	final LostMembers lost;

	final LocalMember self;

	final Sponsor sponsor;

	final Introductions introductions;

	final StateMachine state;

	final LeaveAnnouncement leaving;

	final PushPull pushPull;

	final Joiner joiner;

	final Rejoiner rejoiner;

	final ReturnWatch returns;

	final Diagnoser diagnoser;

	final ExitWatch exits;

	/** Requests of the layer above. */
	final LayerRequests layerRequests;

	final Prober prober;

	final PingResponder pings;

	final Gossiper gossiper;

	final EncryptionWatch encryptionWatch;

	private final InboundPackets packets;

	final Inbound inbound;

	/**
	 * Builds the parts of a member whose sockets are bound.
	 * @param config the settings
	 * @param memory the memory for what other nodes say
	 * @param local the address of the member
	 * @param transport its sockets
	 * @param delegates the callbacks of the application or the layer
	 * @param layer the protocol above, which is notified of the first join on the event
	 * loop; {@code null} if there is none
	 * @param view publishes the members to readers on other threads
	 * @param subscribers the listeners of the application
	 * @param metrics the counters and gauges of the member
	 * @param channelFigures counts what the channels do
	 * @param resolver resolves the host names of seeds
	 * @param before the parts of the member's previous run, if there was one
	 */
	GossipParts(MemberlistConfig config, MemoryBudget memory, LocalAddress local, DetachableTransport transport,
			Delegates delegates, Rejoiner.@Nullable FirstJoin layer, MemberView view, Subscribers<Notice> subscribers,
			MemberlistMetrics metrics, ChannelFigures channelFigures, JoinAddress.Resolver resolver,
			@Nullable GossipParts before) {
		NodeRuntime runtime = transport.runtime();
		boolean layered = layer != null;
		this.context = NodeContext.create(config, runtime, metrics, memory);
		this.local = local;
		this.transport = transport;
		this.multicast = new Multicast(config.name(), runtime, new MulticastPackets(), memory);
		this.table = new MemberTable(this.context, view, this.multicast);
		this.former = (before != null) ? before.table : null;

		// sending
		CodecSettings settings = codecSettings(config, memory);
		PacketCodec packetCodec = new PacketCodec(settings);
		StreamCodec frames = new StreamCodec(settings, view::knownName);
		this.queues = new BroadcastQueues(config, this.table::clusterSize, () -> 2 * config.members().max(), metrics,
				this::callBack, memory.share(MemoryBudget.Use.BROADCASTS));
		this.broadcasts = new BroadcastRouter(this.context, this.queues, this.multicast, this.table);
		this.userBroadcasts = new UserBroadcasts(this.context, this.queues, this.broadcasts, this.multicast,
				this::callBack);
		this.sender = new PacketSender(transport, packetCodec, this.queues, this.multicast, view, metrics,
				config.gossip().udpBufferSize());
		this.streams = new Streams(transport, frames, metrics);
		OpenJoins joins = new OpenJoins(this.context);
		this.addressRules = new AddressRules(config.transport().cidrsAllowed(), () -> isStrict(config), this.table,
				joins);

		// the application
		Vetoes vetoes = new Vetoes(this.context, new LimitedExecutor(runtime.blocking(), VETO_THREADS));
		this.channelNetwork = new MemberNetwork(this.context, this.streams, this.sender, this.broadcasts,
				channelFigures);
		this.channels = layered ? null : new Channels(config.name(), runtime, this.channelNetwork,
				() -> view.all().stream().map(MemberOfChannel::new).toList(), ChannelSupport.EVERY_MEMBER);
		this.table.onForgotten(this::forgotten);
		this.delegation = new Delegation(this.context, delegates, subscribers, vetoes, this.channels);

		this.metadataQuestions = new LimitedExecutor(runtime.blocking(), 1);
		BroadcastDelegate supplier = delegates.broadcasts();
		this.supplied = (supplier != null) ? new SuppliedBroadcasts(this.context, this.table, supplier,
				this.broadcasts.newOnceLane(), this.sender.maxMessageBytes()) : null;

		// the state of the members
		this.acks = new AckHandlers(0);
		this.pinger = new Pinger(this.context, local, this.table, this.acks, this.sender, this.delegation);
		this.nameInquiry = new NameInquiry(this.context, this.pinger,
				new Streams(transport.network(), frames, metrics));
		Awareness awareness = new Awareness(config.probe().awarenessMaxMultiplier(), metrics);
		AccusationBrake brake = new AccusationBrake(config.suspicion().accusationShare());
		Suspicions suspicions = new Suspicions(this.context, this.table, brake, this.pinger, this::catchUp,
				this::declareDead);
		Corrections corrections = new Corrections(this.context, this.table, this.sender);
		this.claims = new NameClaims(this.context, this.table, this.pinger, corrections, this.delegation,
				this.nameInquiry, this::declareDead, this::retryClaim);
		this.lost = new LostMembers(this.context, this.table);
		Transitions transitions = new Transitions(this.context, local, this.table, suspicions, this.claims, this.lost,
				this.delegation);
		this.self = new LocalMember(this.context, local, this.table, this.broadcasts, awareness, suspicions, this.lost,
				transitions);
		MemberRoom room = new MemberRoom(this.context, this.table, transitions::evict);
		Credibility credibility = new Credibility(this.context, this.table, this.addressRules, room, this::ask);
		this.sponsor = new Sponsor(this.context, this.table, this.broadcasts, this.sender);
		this.introductions = new Introductions(this.context, this.table, this.broadcasts, this.multicast, this.sponsor);
		this.state = new StateMachine(this.context, local, this.table, this.broadcasts, suspicions, this.claims,
				corrections, room, credibility, transitions, this.self, this.introductions);
		AliveGate gate = new AliveGate(this.context, local, this.table, vetoes, delegates.alive(), this.state);

		Newcomers newcomers = new Newcomers(this.context, this.table, this.addressRules, local, this.acks, this.pinger,
				this.sender, gate, this.sponsor, this::ask);
		// full states
		LocalState localState = new LocalState(this.context, this.table, this.claims, delegates.user(), layered);
		this.pushPull = new PushPull(this.context, this.table, this.streams, localState, new StateMerger(this.context,
				this.table, gate, newcomers, credibility, this.introductions, this.delegation), this.sponsor,
				this.delegation);
		Reconciler reconciler = new Reconciler(this.context, this.self, this.pushPull);
		this.joiner = new Joiner(this.context, local, resolver, this.pushPull, reconciler, joins, this.self::introduce);
		this.leaving = new LeaveAnnouncement(this.context, joins, this.self, this.broadcasts,
				new AckedDelivery(this.context, this.table, this.acks, this.pinger, this.sender));
		SeedSource seeds = new SeedSource(this.context);
		this.rejoiner = new Rejoiner(this.context, this.table, joins, seeds, this.joiner, this.lost, layer);
		this.returns = new ReturnWatch(this.context, this.table, joins, this.lost, this.pinger, this.joiner,
				corrections);
		this.diagnoser = new Diagnoser(this.context, local, this.table, this.self, seeds, this.joiner,
				new SeedCheck.Tools(resolver, this.pinger, this.streams));

		// probes and gossip
		IndirectPinger indirectPinger = new IndirectPinger(this.context, this.table, this.pinger, this.sender,
				this.streams);
		Accusations accusations = new Accusations(this.context, this.table, awareness, brake, suspicions, this.state,
				this.pushPull);
		this.exits = new ExitWatch(this.context, this.table, this.acks, this.pinger, indirectPinger, this.sender,
				this.streams, accusations);
		this.prober = new Prober(this.context, this.table,
				(target, observer) -> new ProbeRound(this.context, this.acks, this.pinger, indirectPinger, awareness,
						accusations, this.exits, this.delegation, target, observer)
					.start());
		this.pings = new PingResponder(this.context, local, this.addressRules, this.acks, this.sender, this.pinger,
				this.state, newcomers);
		this.gossiper = new Gossiper(this.context, this.table, view, this.queues, this.sender);
		this.encryptionWatch = new EncryptionWatch(this.context, this.table, EncryptionWatch.WARN_AT);
		this.layerRequests = new LayerRequests(this.context, this.streams);
		this.packets = new InboundPackets(this.context, packetCodec, this.acks, this.pings, this.addressRules, gate,
				newcomers, this.delegation, this.multicast, this.broadcasts, layered ? null : this.userBroadcasts,
				this.exits);
		this.inbound = new Inbound(this.context.refusals(), frames, this.packets, new InboundRequests(this.context,
				frames, this.pings, this.pushPull, this.delegation, this.exits, this.layerRequests));
	}

	/**
	 * Starts the timers of the parts. Called on the event loop.
	 * @param metadata the metadata that the application provides, if it has a delegate
	 */
	void start(byte @Nullable [] metadata) {
		if (this.former != null) {
			this.table.takeOver(this.former);
			this.former = null;
		}
		this.self.begin(metadata);
		this.context.stalls().start();
		this.prober.start();
		this.exits.start();
		this.gossiper.start();
		if (this.supplied != null) {
			this.supplied.start();
		}
		this.pushPull.start();
		this.rejoiner.start();
		this.returns.start();
		this.diagnoser.start();
		this.encryptionWatch.start();
	}

	private static CodecSettings codecSettings(MemberlistConfig config, MemoryBudget memory) {
		return new CodecSettings(config.label(), config.transport().skipInboundLabelCheck(),
				config.encryption().keyring(), config.encryption().verifyIncoming(),
				config.encryption().verifyOutgoing(), config.transport().compression(), config.versions().gossip(),
				MAX_PACKET_DECOMPRESSED,
				(int) Math.min(MAX_STREAM_DECOMPRESSED, memory.share(MemoryBudget.Use.STREAMS).limit()));
	}

	/**
	 * Returns whether replies must go only to known members, because the traffic is not
	 * authenticated.
	 */
	private static boolean isStrict(MemberlistConfig config) {
		return config.transport().strictSource() && !config.transport().isAuthenticated()
				&& (config.encryption().keyring().isEmpty() || !config.encryption().verifyIncoming());
	}

	private void callBack(Runnable callback) {
		this.delegation.callback(callback);
	}

	/** Carries multicast in the packets of this member. */
	private final class MulticastPackets implements MulticastNetwork {

		@Override
		public int maxMessageBytes() {
			return GossipParts.this.sender.maxMessageBytes();
		}

		@Override
		public void send(Collection<InetSocketAddress> to, byte[] message) {
			GossipParts.this.sender.sendAlone(to, message);
		}

		@Override
		public void deliver(InetSocketAddress from, byte[] message) {
			GossipParts.this.packets.covered(from, message);
		}

		@Override
		public void lost(long count) {
			GossipParts.this.context.metrics().add(Counter.MULTICASTS_LOST, count);
			catchUp();
		}

	}

	private void forgotten(Member member) {
		if (this.channels != null) {
			this.channels.forgotten(new MemberOfChannel(member));
		}
	}

	private void catchUp() {
		this.pushPull.now(1);
	}

	private void ask(InetSocketAddress address) {
		this.pushPull.ask(address);
	}

	private void declareDead(Message.Dead dead) {
		this.state.dead(dead);
	}

	private void retryClaim(Message.Alive alive) {
		this.state.alive(alive);
	}

}
