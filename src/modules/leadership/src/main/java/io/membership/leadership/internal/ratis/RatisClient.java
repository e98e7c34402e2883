package io.membership.leadership.internal.ratis;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.consensus.ConsensusClient;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.client.retry.RequestTypeDependentRetryPolicy;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the leader: Ratis' client asks the next voter when one does not lead. */
final class RatisClient implements ConsensusClient {

	private static final int MAX_ATTEMPTS = 5;

	private static final TimeDuration RETRY_DELAY = TimeDuration.valueOf(100, TimeUnit.MILLISECONDS);

	private static final Logger logger = LoggerFactory.getLogger(RatisClient.class);

	private final RaftClient client;

	private final List<RaftPeerId> voters;

	/** The voter that has answered the latest stale read. */
	private final AtomicInteger preferredVoterIndex = new AtomicInteger();

	RatisClient(RaftGroup group, RaftProperties properties, Parameters parameters) {
		this.client = RaftClient.newBuilder()
			.setRaftGroup(group)
			.setProperties(properties)
			.setParameters(parameters)
			.setRetryPolicy(createRetryPolicy(RaftClientConfigKeys.Rpc.requestTimeout(properties)))
			.build();
		this.voters = group.getPeers().stream().map((peer) -> peer.getId()).toList();
	}

	/** Also limits the time, so that silent voters do not block a caller for long. */
	private static RetryPolicy createRetryPolicy(TimeDuration requestTimeout) {
		RequestTypeDependentRetryPolicy.Builder policy = RequestTypeDependentRetryPolicy.newBuilder();
		for (TypeCase type : TypeCase.values()) {
			policy.setRetryPolicy(type, RetryPolicies.retryUpToMaximumCountWithFixedSleep(MAX_ATTEMPTS, RETRY_DELAY))
				.setTimeout(type, requestTimeout.multiply(2));
		}
		return policy.build();
	}

	@Override
	public byte[] submit(byte[] command) throws IOException {
		for (int attempt = 1;; attempt++) {
			try {
				return contentOrThrow(this.client.io().send(Message.valueOf(ByteString.copyFrom(command))));
			}
			catch (LeaderSteppingDownException ex) {
				// Ratis does not retry this, although a transfer takes only milliseconds
				if (attempt == MAX_ATTEMPTS) {
					throw ex;
				}
				LockSupport.parkNanos(RETRY_DELAY.toLong(TimeUnit.NANOSECONDS));
			}
		}
	}

	@Override
	public byte[] read(byte[] question, Consistency consistency) throws IOException {
		Message message = Message.valueOf(ByteString.copyFrom(question));
		return switch (consistency) {
			case CONSISTENT -> contentOrThrow(this.client.io().sendReadOnly(message));
			case LEASED -> contentOrThrow(this.client.io().sendReadOnlyNonLinearizable(message));
			case STALE -> readStale(message);
		};
	}

	private byte[] readStale(Message message) throws IOException {
		IOException failure = new IOException("No voters are known");
		int first = this.preferredVoterIndex.get();
		for (int i = 0; i < this.voters.size(); i++) {
			int next = (first + i) % this.voters.size();
			try {
				byte[] state = contentOrThrow(this.client.io().sendStaleRead(message, 0, this.voters.get(next)));
				this.preferredVoterIndex.set(next);
				return state;
			}
			catch (IOException ex) {
				failure = ex;
			}
		}
		throw failure;
	}

	private static byte[] contentOrThrow(RaftClientReply reply) throws IOException {
		if (!reply.isSuccess()) {
			throw new IOException("The voters refused the request: " + reply.getException(), reply.getException());
		}
		return reply.getMessage().getContent().toByteArray();
	}

	@Override
	public void close() {
		try {
			this.client.close();
		}
		catch (IOException ex) {
			logger.debug("Could not close the connection to the voters", ex);
		}
	}

}
