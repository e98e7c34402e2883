package io.membership.campaign;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.bus.internal.MessageChannel;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.channel.Channels;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.simulation.cluster.SimulatedMember;
import org.jspecify.annotations.Nullable;

/** One process of a member, from its start to its end. */
final class MemberRun {

	final Node node;

	final InternalCluster cluster;

	/** An agent runs no module, so it has neither services nor the two channels. */
	@Nullable ServiceDiscovery services;

	final GrowOnlySet words = new GrowOnlySet();

	/** When it started, in virtual nanoseconds. */
	final long started;

	/** When it began, by its own clock in milliseconds. */
	final long began;

	private @Nullable StateChannel channel;

	private @Nullable MessageChannel messages;

	/** How long a listener blocks its thread. */
	private Duration listenerTime = Duration.ZERO;

	MemberRun(CampaignCluster cluster, Node node, ClusterConfig config) {
		this.node = node;
		this.started = cluster.now();
		SimulatedMember member = cluster.world.create(node.name, node.address(), (preset) -> config);
		member.onQuery((query) -> {
			if (query.name().equals(Calls.NAME)) {
				cluster.calls.handle(node.name, query);
			}
			else {
				query.respond(query.payload());
			}
		});
		member.onEvent((event) -> {
			member.clearEvents();
			if (!node.agent) {
				cluster.told(this, event);
			}
			listen();
		});
		this.cluster = InternalCluster.of(member.start().cluster());
		this.began = this.cluster.runtime().wallClock().toEpochMilli();
		if (!node.agent) {
			startModules(cluster);
		}
	}

	private void startModules(CampaignCluster cluster) {
		this.services = ServiceDiscovery.create(this.cluster,
				CatalogConfig.DEFAULT.withPreservation(CatalogConfig.Preservation.OFF));
		this.services.start();
		this.channel = Channels.of(this.cluster).open(StateChannelConfig.of("words"), this.words);
		this.messages = MessageChannel.open("messages", this.cluster, new MessageChannel.Receiver() {

			@Override
			public void onMessage(String sender, byte[] content) {
				cluster.ledger.delivered(MemberRun.this, MessageKind.REMOTE_EVENT, content);
				listen();
			}

			@Override
			public void onMessagesLost(String sender, long count) {
				cluster.ledger.lost(new Ledger.Account(sender, MemberRun.this), count);
			}

		});
		this.messages.resume();
	}

	/** Adds a word to the state that all members share. */
	void say(String word) {
		if (this.words.all().add(word)) {
			this.channel.broadcast(GrowOnlySet.encode(List.of(word)));
		}
	}

	/** Sends a message to all others; returns {@code null} if it cannot be sent now. */
	@Nullable CompletableFuture<?> send(SentMessage message) {
		byte[] payload = message.payload();
		return switch (message.kind) {
			case EVENT -> this.cluster.publish(Ledger.NAME, payload, false);
			case QUERY -> this.cluster.query(QueryRequest.of(Ledger.NAME, payload)
				.withTimeout(message.timeout)
				.withAck(message.number % 2 == 0)
				.withRelayFactor((message.number % 7 < 3) ? message.number % 7 : 0), new QueryListener() {
				}).sent();
			case REMOTE_EVENT ->
				(!this.node.agent && this.messages.offer(payload)) ? CompletableFuture.completedFuture(message) : null;
		};
	}

	void slowDown(Duration listenerTime) {
		this.listenerTime = listenerTime;
	}

	private void listen() {
		// a listener can still get an event after the shutdown
		if (!this.listenerTime.isZero() && this.node.isBound()) {
			this.node.faults().stickBlocking(this.listenerTime);
		}
	}

	/** Whether this process runs and wants to be a member. */
	boolean isUp() {
		return this.node.isUp() && this.node.run() == this;
	}

	/** Whether a member stands for this process. */
	boolean is(ClusterMember member) {
		return member.name().equals(this.node.name) && this.cluster.member(this.node.name)
			.filter((self) -> MemberDetails.of(self).runId() == MemberDetails.of(member).runId())
			.isPresent();
	}

	/** Whether this one knows the run of another process, which has not left. */
	boolean knows(MemberRun other) {
		return expects(other.node) && this.cluster.member(other.node.name).filter(other::is).isPresent();
	}

	/** Its keys in Base64, the primary one first. */
	List<String> keys() {
		Base64.Encoder base64 = Base64.getEncoder();
		return this.cluster.config()
			.memberlist()
			.encryption()
			.keyring()
			.keys()
			.stream()
			.map(base64::encodeToString)
			.toList();
	}

	/** Whether this one knows a member that has not left, and may return. */
	boolean expects(Node other) {
		return this.cluster.member(other.name)
			.filter((member) -> member.isPresent() || member.status() == MemberStatus.FAILED)
			.isPresent();
	}

	/** The addresses of the members that this one sees alive, by name. */
	TreeMap<String, String> addresses() {
		return view((member) -> MemberDetails.of(member).suspect() ? "suspect" : Addresses.format(member.address()));
	}

	/** The tags of the members that this one sees alive, by name. */
	TreeMap<String, String> tags() {
		return view((member) -> member.tags().toString());
	}

	private TreeMap<String, String> view(Function<ClusterMember, String> what) {
		TreeMap<String, String> view = new TreeMap<>();
		this.cluster.allMembers()
			.stream()
			.filter(ClusterMember::isPresent)
			.forEach((member) -> view.put(member.name(), what.apply(member)));
		return view;
	}

	/** The services in the catalog: member and health by member and id. */
	TreeMap<String, String> catalog() {
		TreeMap<String, String> held = new TreeMap<>();
		for (String name : this.services.catalog().services()) {
			for (CatalogInstance instance : this.services.catalog().instances(name)) {
				held.put(instance.member() + "/" + instance.service().id(),
						instance.service().port() + " " + instance.health());
			}
		}
		return held;
	}

	@Override
	public String toString() {
		return this.node.name;
	}

}
