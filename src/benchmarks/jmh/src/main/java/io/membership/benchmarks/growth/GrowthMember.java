package io.membership.benchmarks.growth;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.gossip.Broadcast;
import io.membership.gossip.Delegates;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.UserDelegate;
import io.membership.simulation.Simulation;

/** A simulated member that speaks memberlist's protocol and records no events. */
final class GrowthMember implements UserDelegate {

	private final Simulation simulation;

	private final InetSocketAddress address;

	private final Memberlist memberlist;

	private boolean informed;

	GrowthMember(Simulation simulation, String name) {
		this.simulation = simulation;
		this.address = simulation.nextAddress();
		MemberlistConfig config = MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(this.address.getAddress())
				.withBindPort(this.address.getPort()));
		this.memberlist = Memberlist.create(config, Delegates.none().withUser(this), simulation.transportFactory());
		try {
			this.memberlist.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	CompletableFuture<JoinResult> join(GrowthMember seed) {
		return this.memberlist.join(List.of(Addresses.format(seed.address)));
	}

	int count(MemberStatus status) {
		return this.memberlist.count(status);
	}

	void broadcast(byte[] message) {
		this.informed = true;
		this.memberlist.broadcastDirect(Broadcast.unique(message));
	}

	@Override
	public void message(byte[] message) {
		this.informed = true;
	}

	/** Returns whether it has sent or received a broadcast. */
	boolean isInformed() {
		return this.informed;
	}

	/** Ends its process; its host goes on. */
	void crash() {
		this.simulation.node(this.address).crash();
	}

}
