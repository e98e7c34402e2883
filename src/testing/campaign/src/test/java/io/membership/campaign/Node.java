package io.membership.campaign;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;

import io.membership.Addresses;
import io.membership.cluster.ClusterConfig;
import io.membership.simulation.NodeFaults;
import org.jspecify.annotations.Nullable;

/** A name of the cluster, whose processes may end, start again and move. */
final class Node {

	final String name;

	/** Whether it sends direct copies. */
	final boolean direct;

	/** Whether it is a simulated Serf agent, which runs no module and is not judged. */
	final boolean agent;

	private final CampaignCluster cluster;

	private final Map<String, String> tags = new TreeMap<>();

	private InetSocketAddress address;

	private @Nullable MemberRun run;

	private final Disk disk = new Disk();

	private boolean leaving;

	private int gossipVersion = 2;

	private int serfVersion = 5;

	Node(CampaignCluster cluster, String name, InetSocketAddress address, boolean direct, boolean agent) {
		this.agent = agent;
		this.direct = direct;
		this.cluster = cluster;
		this.name = name;
		this.address = address;
	}

	InetSocketAddress address() {
		return this.address;
	}

	/** The address as a join takes it. */
	String text() {
		return Addresses.format(this.address);
	}

	/** Whether a process runs that wants to be a member. */
	boolean isUp() {
		return this.run != null && !this.leaving;
	}

	Disk disk() {
		return this.disk;
	}

	/** The running process. */
	MemberRun run() {
		if (this.run == null) {
			throw new IllegalStateException(this.name + " is down");
		}
		return this.run;
	}

	boolean isBound() {
		return this.cluster.simulation.isBound(this.address);
	}

	NodeFaults faults() {
		return this.cluster.simulation.node(this.address);
	}

	/** Starts a process, unless one is up; ends one that is leaving. */
	void start() {
		if (isUp() || this.cluster.retired().contains(this.name)) {
			return;
		}
		crash();
		this.cluster.log(this.name, "starts at " + text());
		this.leaving = false;
		ClusterConfig config = this.cluster.scenario.settings()
			.of(this.name)
			.withTags(this.tags)
			.withProtocolVersion(this.serfVersion)
			.withKeyringFile(this.cluster.scenario.settings().encrypted() ? this.disk.keyringFile() : null)
			.withSnapshot((snapshot) -> snapshot
				.withPath(this.cluster.scenario.settings().snapshots() ? this.disk.snapshot() : null))
			.withMemberlist((gossip) -> gossip
				.withEncryption((encryption) -> encryption.withKeyring(this.cluster.secrets.keyring()))
				.withGossip((spread) -> spread.withDirect(this.direct))
				.withProbe((probe) -> probe.withExitWatch(!this.cluster.variant.plain()))
				.withVersions((versions) -> versions.withGossip(this.gossipVersion))
				.withNetwork((network) -> network.withBindAddress(this.address.getAddress())
					.withBindPort(this.address.getPort()))
				.withSeeds((seeds) -> seeds.withAddresses(this.cluster.seeds())));
		MemberRun started = new MemberRun(this.cluster, this,
				this.agent ? this.cluster.prepareAgent(this.address, config) : config);
		this.run = started;
		this.cluster.started(started);
	}

	/** Starts at another address from now on. */
	void move(InetSocketAddress to) {
		this.address = to;
	}

	/** Speaks these protocol versions after the next start. */
	void versions(int gossip, int serf) {
		this.gossipVersion = gossip;
		this.serfVersion = serf;
	}

	/** Kills the process, if there is one. */
	void crash() {
		if (isBound()) {
			faults().crash();
		}
		if (this.run != null) {
			this.cluster.ended(this.run);
			this.run = null;
		}
	}

	/** Leaves the cluster, and ends the process then. */
	void leave() {
		MemberRun leaver = run();
		this.leaving = true;
		leaver.cluster.leave().whenComplete((ok, failure) -> leaver.cluster.shutdown());
	}

	/**
	 * Begins a graceful shutdown.
	 * @return completes it, unless the process has ended by then
	 */
	Runnable announceLeave() {
		MemberRun leaver = run();
		this.leaving = true;
		leaver.cluster.announceLeave();
		return () -> {
			if (this.run == leaver) {
				leave();
			}
		};
	}

	void tag(String key, String value) {
		this.tags.put(key, value);
		run().cluster.replaceTags(this.tags);
	}

	String tag(String key) {
		return this.tags.getOrDefault(key, "");
	}

	String tags() {
		return this.tags.toString();
	}

	@Override
	public String toString() {
		return this.name;
	}

}
