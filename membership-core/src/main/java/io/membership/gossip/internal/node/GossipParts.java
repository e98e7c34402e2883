package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.gossip.BroadcastDelegate;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.ChannelSupport;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.ApplicationLayer;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.delegate.EventLoopLayer;
import io.membership.gossip.internal.delegate.Notice;
import io.membership.gossip.internal.delegate.VetoRunner;
import io.membership.gossip.internal.diagnosis.AddressMonitor;
import io.membership.gossip.internal.diagnosis.Diagnoser;
import io.membership.gossip.internal.diagnosis.EncryptionMonitor;
import io.membership.gossip.internal.diagnosis.SeedCheck;
import io.membership.gossip.internal.probe.IndirectPinger;
import io.membership.gossip.internal.probe.NeighborProber;
import io.membership.gossip.internal.probe.PingResponder;
import io.membership.gossip.internal.probe.ProbeRound;
import io.membership.gossip.internal.probe.Prober;
import io.membership.gossip.internal.probe.SocketFailureDetector;
import io.membership.gossip.internal.probe.SuspicionPolicy;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.gossip.internal.send.BroadcastQueues;
import io.membership.gossip.internal.send.Gossiper;
import io.membership.gossip.internal.send.Links;
import io.membership.gossip.internal.send.PacketSender;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.StateRepair;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.send.SuppliedBroadcasts;
import io.membership.gossip.internal.state.AliveGate;
import io.membership.gossip.internal.state.AliveValidator;
import io.membership.gossip.internal.state.Awareness;
import io.membership.gossip.internal.state.CapabilityRepair;
import io.membership.gossip.internal.state.FailureDeclarer;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.state.LocalOutages;
import io.membership.gossip.internal.state.NameClaims;
import io.membership.gossip.internal.state.NameHolderCheck;
import io.membership.gossip.internal.state.PushPullRequests;
import io.membership.gossip.internal.state.Reachability;
import io.membership.gossip.internal.state.StateMachine;
import io.membership.gossip.internal.state.SuspicionLimiter;
import io.membership.gossip.internal.state.Suspicions;
import io.membership.gossip.internal.state.Transitions;
import io.membership.gossip.internal.sync.Arrival;
import io.membership.gossip.internal.sync.ArrivalListener;
import io.membership.gossip.internal.sync.ClusterSearch;
import io.membership.gossip.internal.sync.JoinEvidence;
import io.membership.gossip.internal.sync.Joiner;
import io.membership.gossip.internal.sync.LeaveAnnouncement;
import io.membership.gossip.internal.sync.LocalState;
import io.membership.gossip.internal.sync.OpenJoins;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.gossip.internal.sync.Reconnector;
import io.membership.gossip.internal.sync.SeedAliases;
import io.membership.gossip.internal.sync.SeedResolver;
import io.membership.gossip.internal.sync.SeedSource;
import io.membership.gossip.internal.sync.StateMerger;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberCapacity;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.MemberView;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.Capabilities;
import io.membership.internal.spi.ExtensionHandler;
import io.membership.internal.spi.LimitedExecutor;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.Subscribers;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.StreamCodec;
import org.jspecify.annotations.Nullable;

/**
 * The composition root of the gossip layer: builds the parts of one member from the
 * sockets up and wires them together. Where two parts depend on each other, the earlier
 * one gets a small interface, which this class implements by forwarding. Each run of the
 * member has new parts.
 */
public final class GossipParts implements FailureDeclarer, PushPullRequests, NameClaims.ClaimHandler, ArrivalListener {

	public final NodeContext context;

	final LocalAddress localAddress;

	final DetachableTransport transport;

	public final MemberTable table;

	/** The member table of the previous run; released at startup. */
	private @Nullable MemberTable previousRunTable;

	public final AckHandlers acks;

	final BroadcastQueues queues;

	final AliveGate aliveGate;

	final StateRepair stateRepair;

	final CapabilityRepair capabilityRepair;

	final PacketSender sender;

	final Streams streams;

	final Links links;

	ExtensionHandler extension = ExtensionHandler.NONE;

	/** The members as the application sees them; a layer replaces it before the start. */
	Supplier<List<ClusterMember>> members;

	ChannelSupport channelSupport = ChannelSupport.EVERY_MEMBER;

	final DelegateDispatcher delegateDispatcher;

	/** The running calls of the delegates that a join may have to wait for. */
	final RunningListeners delegateCalls = new RunningListeners();

	/** Serializes calls to the metadata delegate. */
	final Executor metadataDelegateExecutor;

	private final @Nullable SuppliedBroadcasts suppliedBroadcasts;

	final Pinger pinger;

	final NameHolderCheck nameHolderCheck;

	final NameClaims nameClaims;

	final LostMembers lostMembers;

	final LocalMember self;

	final StateMachine stateMachine;

	final LeaveAnnouncement leaveAnnouncement;

	final PushPull pushPull;

	final Reconnector reconnector;

	final Arrival arrival;

	final SeedAliases seedAliases;

	final Diagnoser diagnoser;

	public final SocketFailureDetector socketFailureDetector;

	final Prober prober;

	final PingResponder pingResponder;

	final Gossiper gossiper;

	final EncryptionMonitor encryptionMonitor;

	public final Inbound inbound;

	/**
	 * Builds the parts of a member whose sockets are bound.
	 * @param config the settings
	 * @param memory the memory budget
	 * @param localAddress the address of the member
	 * @param transport its sockets
	 * @param delegates the callbacks of the application or the layer
	 * @param layer the protocol above, which is notified of the first join on the event
	 * loop; {@code null} if there is none
	 * @param view publishes the members to readers on other threads
	 * @param subscribers the listeners of the application
	 * @param runningListeners tracks the calls of listeners and delegates
	 * @param metrics the counters and gauges of the member
	 * @param application supplies the hash of the application's name
	 * @param resolver resolves the host names of seeds
	 * @param before the parts of the member's previous run, if there was one
	 */
	GossipParts(MemberlistConfig config, MemoryBudget memory, LocalAddress localAddress, DetachableTransport transport,
			Delegates delegates, Reconnector.@Nullable FirstJoinListener layer, MemberView view,
			Subscribers<Notice> subscribers, RunningListeners runningListeners, MemberlistMetrics metrics,
			IntSupplier application, SeedResolver resolver, @Nullable GossipParts before) {
		NodeRuntime runtime = transport.runtime();
		this.context = NodeContext.create(config, runtime, runningListeners, metrics, memory, application);
		this.localAddress = localAddress;
		this.transport = transport;
		this.table = new MemberTable(this.context, view, this::onNodeChanged);
		this.previousRunTable = (before != null) ? before.table : null;

		// Build the parts that send.
		CodecSettings settings = codecSettings(config, memory);
		PacketCodec packetCodec = new PacketCodec(settings);
		StreamCodec frames = new StreamCodec(settings);
		this.queues = new BroadcastQueues(config, this.table::clusterSize, () -> 2 * config.members().max(), metrics,
				this::dispatchCallback, memory, this.context::now);
		this.sender = new PacketSender(transport, packetCodec, this.queues, view, metrics,
				config.gossip().udpBufferSize());
		this.streams = new Streams(transport, frames, metrics);
		this.links = new Links(this.context, this.table, transport, packetCodec, this.streams);
		OpenJoins joins = new OpenJoins(this.context);

		// Build the parts that call the application.
		this.members = () -> view.published().all();
		this.delegateDispatcher = new DelegateDispatcher(this.context, delegates, subscribers, this.delegateCalls,
				(mailbox) -> (layer != null) ? new EventLoopLayer(this.context, delegates)
						: new ApplicationLayer(this.context, mailbox,
								(member, known) -> this.extension.onMemberChanged(member.toClusterMember(), known)));
		this.table.setRemovalListener(this.delegateDispatcher::reportRemoval);
		this.metadataDelegateExecutor = new LimitedExecutor(runtime.blockingExecutor(), 1);
		BroadcastDelegate supplier = delegates.broadcasts();
		this.suppliedBroadcasts = (supplier != null)
				? new SuppliedBroadcasts(this.context, this.table, supplier, this.queues, this.sender.maxMessageBytes())
				: null;

		// Build the state machine and its helpers.
		this.acks = new AckHandlers(0);
		this.pinger = new Pinger(this.context, localAddress, this.table, this.acks, this.sender,
				this.delegateDispatcher);
		this.nameHolderCheck = new NameHolderCheck(this.context, this.pinger,
				new Streams(transport.attachedView(), frames, metrics));
		Awareness awareness = new Awareness(config.probe().awarenessMaxMultiplier(), metrics);
		SuspicionLimiter limiter = new SuspicionLimiter(config.suspicion().accusationShare());
		this.stateRepair = new StateRepair(this.context, this.table, this.sender);
		Suspicions suspicions = new Suspicions(this.context, this.table, limiter, awareness, this.pinger,
				this.stateRepair, this, this);
		this.nameClaims = new NameClaims(this.context, this.table, this.pinger, this.stateRepair,
				this.delegateDispatcher, this.nameHolderCheck, this, this);
		this.lostMembers = new LostMembers(this.context, this.table);
		Transitions transitions = new Transitions(this.context, localAddress, this.table, suspicions, this.nameClaims,
				this.lostMembers, this.delegateDispatcher);
		Reachability reachability = new Reachability(this.context, localAddress, this.table, this);
		this.self = new LocalMember(this.context, localAddress, this.table, this.queues.membershipUpdates(), awareness,
				suspicions, this.lostMembers, transitions, reachability);
		MemberCapacity capacity = new MemberCapacity(this.context, this.table, transitions::evict);
		AliveValidator aliveValidator = new AliveValidator(this.context, this.table, capacity, this);
		this.stateMachine = new StateMachine(this.context, localAddress, this.table, this.queues.membershipUpdates(),
				suspicions, this.nameClaims, this.stateRepair, capacity, aliveValidator, transitions, this.self);
		this.capabilityRepair = new CapabilityRepair(this.context, this.table, this.stateRepair,
				(metadata) -> this.channelSupport.taggedRunId(metadata));
		this.aliveGate = new AliveGate(this.context, localAddress, this.table,
				new VetoRunner(this.context, this.delegateCalls), delegates.alive(), this.stateMachine,
				this.capabilityRepair, new LocalOutages(this.context, this.table, suspicions, this::isEstablished,
						() -> subscribers.publish(new Notice.Outage())));

		// Build push/pull and the parts that join, leave and diagnose.
		LocalState localState = new LocalState(this.context, this.table, this.nameClaims, this.delegateDispatcher,
				this);
		this.pushPull = new PushPull(this.context, this.table, this.streams, localState,
				new StateMerger(this.context, this.table, this.aliveGate, aliveValidator,
						this.queues.membershipUpdates(), this.delegateDispatcher, this));
		JoinEvidence evidence = new JoinEvidence(this.context, this.table, this.delegateDispatcher.mergesState(),
				localAddress.offline());
		this.seedAliases = new SeedAliases(this.context, this.table, this.pushPull);
		Joiner joiner = new Joiner(this.context, this.table, this.pushPull, this.lostMembers, joins, this.self,
				this.delegateDispatcher, evidence, this.pinger, this.streams, this.seedAliases);
		this.leaveAnnouncement = new LeaveAnnouncement(this.context, joins, this.self, this.table);
		SeedSource seeds = new SeedSource(this.context, localAddress, resolver, evidence);
		this.reconnector = new Reconnector(this.context, this.table, joins, seeds, joiner, this.lostMembers,
				this.pushPull, layer);
		this.arrival = new Arrival(this.context, this.table,
				new ClusterSearch(this.context, this.table, this.reconnector, joiner, evidence), joiner, evidence);
		this.diagnoser = new Diagnoser(this.context, localAddress, this.table, this.self, reachability, seeds, joiner,
				this.arrival, new SeedCheck.Dependencies(resolver, this.pinger, this.streams, this.pushPull),
				transport::isDetached);

		// Build the parts that probe, gossip and receive.
		IndirectPinger indirectPinger = new IndirectPinger(this.context, this.table, this.pinger, this.sender,
				this.streams);
		SuspicionPolicy suspicionPolicy = new SuspicionPolicy(this.context, this.table, awareness, limiter, suspicions,
				this.stateMachine, this.pushPull);
		this.socketFailureDetector = new SocketFailureDetector(this.context, this.table, this.pinger, this.streams,
				this);
		this.table.addPublishListener(new NeighborProber(this.context, this.acks, this.pinger, indirectPinger,
				suspicionPolicy, this.socketFailureDetector)::onNodeChanged);
		this.prober = new Prober(this.context, this.table,
				(target, observer) -> new ProbeRound(this.context, this.acks, this.pinger, indirectPinger, awareness,
						suspicionPolicy, this.delegateDispatcher, target,
						observer.andThen((outcome) -> reachability.onProbe(target, outcome)))
					.start());
		this.pingResponder = new PingResponder(this.context, localAddress, this.sender, this.pinger, this.stateMachine);
		this.gossiper = new Gossiper(this.context, this.table, this.queues, this.sender);
		this.encryptionMonitor = new EncryptionMonitor(this.context, this.table,
				EncryptionMonitor.KEY_USAGE_WARNING_THRESHOLD);
		InboundPackets packets = new InboundPackets(this.context, packetCodec, this.acks, this.pingResponder,
				this.aliveGate, this.delegateDispatcher, reachability, () -> this.extension);
		this.inbound = new Inbound(this.context, this, frames, packets,
				new InboundRequests(this.context, frames, this.pingResponder, this.pushPull, this.delegateDispatcher,
						this.socketFailureDetector, reachability, () -> this.extension, this));
	}

	/**
	 * Starts the timers of the parts. Called on the event loop.
	 * @param metadata the metadata from the protocol layer or the application's delegate;
	 * {@code null} if there is neither
	 */
	void start(byte @Nullable [] metadata) {
		if (this.previousRunTable != null) {
			this.table.inheritNodes(this.previousRunTable);
			this.previousRunTable = null;
		}
		this.self.announceAtStart(metadata);
		this.context.pauseDetector().start();
		this.prober.start();

		this.gossiper.start();
		if (this.suppliedBroadcasts != null) {
			this.suppliedBroadcasts.start();
		}
		this.pushPull.start();
		this.arrival.start();
		this.diagnoser.start();
		new AddressMonitor(this.context, this.localAddress, this.table, this.transport::setAddressLost).start();
		this.encryptionMonitor.start();
	}

	private static CodecSettings codecSettings(MemberlistConfig config, MemoryBudget memory) {
		return new CodecSettings(config.label(), config.transport().skipInboundLabelCheck(),
				config.encryption().keyring(), config.encryption().verifyIncoming(),
				config.encryption().verifyOutgoing(), config.transport().compression(), config.versions().gossip(),
				CodecSettings.DEFAULT_MAX_PACKET_DECOMPRESSED_BYTES,
				(int) Math.min(CodecSettings.DEFAULT_MAX_STREAM_DECOMPRESSED_BYTES,
						memory.share(MemoryBudget.Use.STREAMS).limit()));
	}

	private void dispatchCallback(Runnable callback) {
		this.delegateDispatcher.enqueueCallback(callback);
	}

	/** Attaches an extension, before or during this run. Any thread. */
	void attachExtension(ExtensionHandler handler) {
		Runnable attach = () -> {
			this.extension = handler;
			this.table.all()
				.stream()
				.filter((node) -> !this.context.isSelf(node.name))
				.forEach((node) -> onNodeChanged(node, node.status()));
			this.self.announceChannels();
		};
		if (this.context.runtime().inEventLoop()) {
			attach.run();
		}
		else {
			this.context.runtime().execute(attach);
		}
	}

	private void onNodeChanged(NodeRecord node, MemberStatus status) {
		this.extension.onNodeChanged(Capabilities.of(node.state()), node.address(), status);
	}

	@Override
	public void exchangeStateWithRandomPeer() {
		this.pushPull.exchangeNowWithRandomMembers(1);
	}

	@Override
	public void consultPeers() {
		this.pushPull.consultPeers();
	}

	@Override
	public boolean exchangeStateWith(InetSocketAddress address) {
		return this.pushPull.exchangeNowWith(address);
	}

	@Override
	public boolean isEstablished() {
		return this.arrival.state().isEstablished();
	}

	@Override
	public void onStateArrived(Message.PushPull remote, boolean requested, CompletableFuture<Boolean> handled) {
		this.arrival.onStateArrived(remote, requested, handled);
	}

	@Override
	public void declareDead(Message.Dead dead) {
		this.stateMachine.declareDead(dead);
	}

	@Override
	public void retryClaim(Message.Alive alive) {
		this.stateMachine.onAlive(alive);
	}

}
