package io.membership.leadership.internal.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.internal.runtime.Futures;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A server of Ratis with one group. */
final class RatisVoter implements ConsensusVoter {

	private static final long REMOVAL_REPORT_SECONDS = 5;

	private static final Logger logger = LoggerFactory.getLogger(RatisVoter.class);

	private final RaftServer server;

	private final RaftGroupId group;

	private final ClientId client = ClientId.randomId();

	private final CompletableFuture<Boolean> removed;

	RatisVoter(RaftServer server, RaftGroupId group, CompletableFuture<Boolean> removed) {
		this.removed = removed;
		this.server = server;
		this.group = group;
	}

	@Override
	public Status status() {
		try {
			RaftServer.Division division = this.server.getDivision(this.group);
			DivisionInfo info = division.getInfo();
			List<String> voters = division.getRaftConf()
				.getCurrentPeers()
				.stream()
				.map((peer) -> peer.getId().toString())
				.sorted()
				.toList();
			return new Status(info.isAlive(), info.isLeader() && info.isLeaderReady(), text(info.getLeaderId()),
					info.getCurrentTerm(), info.getLastAppliedIndex(), voters);
		}
		catch (IOException ex) {
			logger.debug("The voter does not run", ex);
			return new Status(false, false, null, 0, 0, List.of());
		}
	}

	private static @Nullable String text(@Nullable Object value) {
		return (value != null) ? value.toString() : null;
	}

	@Override
	public void change(List<String> voters) throws IOException {
		check(this.server.setConfiguration(
				new SetConfigurationRequest(this.client, this.server.getId(), this.group, CallId.getAndIncrement(),
						SetConfigurationRequest.Arguments.newBuilder()
							.setServersInNewConf(RatisEngine.peers(voters))
							.build())));
	}

	@Override
	public void transfer(String id, Duration timeout) throws IOException {
		check(this.server.transferLeadership(new TransferLeadershipRequest(this.client, this.server.getId(), this.group,
				CallId.getAndIncrement(), RaftPeerId.valueOf(id), timeout.toMillis())));
	}

	/** In-flight requests are answered before their connection is closed. */
	@Override
	public void reconnect() {
		IOException cause = new IOException("There is no leading voter");
		status().voters()
			.stream()
			.map(RaftPeerId::valueOf)
			.filter((voter) -> !voter.equals(this.server.getId()))
			.forEach((voter) -> this.server.getServerRpc().handleException(voter, cause, true));
	}

	/** Ratis reports a removal only after it has stopped the group, which takes time. */
	@Override
	public boolean wasRemoved() {
		Futures.await(this.removed, Duration.ofSeconds(REMOVAL_REPORT_SECONDS));
		return this.removed.getNow(false);
	}

	private static void check(RaftClientReply reply) throws IOException {
		if (!reply.isSuccess()) {
			throw new IOException("The voters refused the change: " + reply.getException(), reply.getException());
		}
	}

	@Override
	public void close() {
		if (this.server.getLifeCycleState() == LifeCycle.State.CLOSED) {
			return;
		}
		try {
			this.server.close();
		}
		catch (IOException ex) {
			logger.warn("The voter did not stop cleanly", ex);
		}
	}

}
