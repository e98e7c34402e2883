package io.membership.cluster.internal.query;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.ProtocolVersions;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.AnnouncedTags;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.EventDispatcher;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.config.DefaultQueryRequest;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.node.LayerContext;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.StatusCodes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Resolves conflicts in which two nodes use the same name: this member asks the cluster
 * which of the two it knows, and withdraws unless a majority of the voters know this one.
 * Confined to the event loop.
 * <p>
 * A vote is held only against a live node. After a restart at a new address, the cluster
 * remembers this member's former address for a while; nothing responds there, so the
 * member keeps its name.
 * <p>
 * In Serf, a vote without answers is lost. Here it is inconclusive, because a member
 * should not lose its name for being unreachable. Only answers from live members count,
 * so votes cannot be forged under invented names.
 */
public final class NameConflicts {

	private static final Logger logger = LoggerFactory.getLogger(NameConflicts.class);

	public static final String QUERY_NAME = "conflict";

	private final ClusterContext context;

	private final Lifecycle lifecycle;

	private final Memberlist memberlist;

	private final Members members;

	private final QuerySender querySender;

	private final EventDispatcher eventDispatcher;

	private final LayerContext gossip;

	private final Consumer<InetSocketAddress> onNameLost;

	/** Limits log lines about an ongoing conflict. */
	private final RateLimit warningRateLimit = new RateLimit(Duration.ofMinutes(10));

	private boolean logVoteAsWarning;

	private boolean resolutionInProgress;

	public NameConflicts(ClusterContext context, Lifecycle lifecycle, Memberlist memberlist, Members members,
			QuerySender querySender, EventDispatcher eventDispatcher, LayerContext gossip,
			Consumer<InetSocketAddress> onNameLost) {
		this.context = context;
		this.lifecycle = lifecycle;
		this.memberlist = memberlist;
		this.members = members;
		this.querySender = querySender;
		this.eventDispatcher = eventDispatcher;
		this.gossip = gossip;
		this.onNameLost = onNameLost;
	}

	/** Called when another node claims the name of a known member. */
	public void onConflict(Member existing, Member other) {
		if (!existing.name().equals(this.context.name())) {
			// The gossip layer has already logged this conflict between other nodes.
			return;
		}
		this.context.metrics().increment(ClusterMetrics.Counter.NAME_CONFLICTS);
		if (!this.context.config().members().nameConflictResolution() || !this.lifecycle.isAlive()
				|| this.resolutionInProgress) {
			return;
		}
		this.resolutionInProgress = true;
		this.gossip.checkLocalNameInUseAt(other.address(), (lives) -> {
			if (lives) {
				startVote(other.address());
				return;
			}
			this.resolutionInProgress = false;
			logger.info(
					"The cluster still knows this member at {}, where no node answers to its name, so no vote is held",
					Addresses.format(other.address()));
		});
	}

	private void startVote(InetSocketAddress other) {
		this.logVoteAsWarning = this.warningRateLimit.tryAcquire(this.context.now());
		logger.atLevel(this.logVoteAsWarning ? Level.WARN : Level.DEBUG)
			.log("The node at {} uses the name of this member, {}; asking the cluster which of the two it knows",
					Addresses.format(other), SafeText.of(this.context.name()));
		QueryRequest request = QueryRequest.of(DefaultQueryRequest.INTERNAL_PREFIX + QUERY_NAME,
				this.context.name().getBytes(StandardCharsets.UTF_8));
		this.querySender.sendQuery(request, new QueryListener() {
		}, null).result().whenComplete((result, failure) -> this.context.runtime().execute(() -> {
			this.resolutionInProgress = false;
			if (failure == null && this.lifecycle.isAlive()) {
				keepOrYieldName(other, result.answers());
			}
		}));
	}

	private void keepOrYieldName(InetSocketAddress other, List<QueryAnswer> answers) {
		InetSocketAddress own = this.memberlist.localMember().address();
		int votes = 0;
		int forThisMember = 0;
		for (QueryAnswer answer : answers) {
			MemberEntry voter = this.members.get(answer.from());
			if (voter == null || !voter.isPresent() || answer.from().equals(this.context.name())) {
				continue;
			}
			try {
				if (SerfCodec.decode(answer.payload()) instanceof SerfMessage.ConflictResponse response) {
					votes++;
					SerfMessage.MemberRecord known = response.member();
					// As in Serf, a voter that does not know the name counts against this
					// member.
					if (known != null && own.equals(AddressRules.ofWire(known.addr(), known.port()))) {
						forThisMember++;
					}
				}
			}
			catch (WireException ex) {
				logger.debug("The name conflict vote of {} cannot be decoded", SafeText.of(answer.from()));
			}
		}
		boolean lost = votes > 0 && forThisMember < votes / 2 + 1;
		logger.atLevel((lost || this.logVoteAsWarning) ? Level.WARN : Level.DEBUG)
			.log(lost
					? "Name conflict lost to the node at {}; this member withdraws from the cluster "
							+ "({} of {} votes for this member)"
					: (votes == 0)
							? "The name conflict with the node at {} is undecided ({} of {} votes for this member)"
							: "This member keeps its name, which the node at {} still uses, too ({} of {} votes for this member)",
					Addresses.format(other), forThisMember, votes);
		this.eventDispatcher
			.dispatch(new SerfEvent.NameConflict(this.context.name(), other, votes, forThisMember, lost));
		if (lost) {
			this.onNameLost.accept(other);
		}
	}

	/**
	 * Votes in another member's name conflict, by answering with the node that this
	 * member knows under the disputed name.
	 */
	public void onConflictQuery(IncomingQuery query) {
		String name = new String(query.payload(), StandardCharsets.UTF_8);
		if (name.equals(this.context.name())) {
			// A member does not vote on its own name.
			return;
		}
		MemberEntry known = this.members.get(name);
		query.respond(SerfCodec.encode(new SerfMessage.ConflictResponse((known != null) ? toRecord(known) : null)))
			.whenComplete((ok, failure) -> {
				if (failure != null) {
					logger.debug("Failed to send a vote on a name conflict: {}", failure.getMessage());
				}
			});
	}

	private static SerfMessage.MemberRecord toRecord(MemberEntry entry) {
		Member member = entry.member();
		ProtocolVersions versions = member.versions();
		return new SerfMessage.MemberRecord(member.name(), member.address().getAddress().getAddress(),
				member.address().getPort(), AnnouncedTags.decode(member), StatusCodes.toSerfCode(entry.state()),
				versions.protocolMin(), versions.protocolMax(), versions.protocolCurrent(), versions.delegateMin(),
				versions.delegateMax(), versions.delegateCurrent());
	}

}
