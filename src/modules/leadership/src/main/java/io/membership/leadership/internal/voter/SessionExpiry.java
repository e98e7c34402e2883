package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.util.List;

import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the sessions that have expired or whose members are gone. The table's clock
 * advances only with commands, so the leading voter calls this several times a second.
 */
record SessionExpiry(GossipedVoters gossipedVoters, VoterConnection connection, ReplicatedTable table) {

	private static final Logger logger = LoggerFactory.getLogger(SessionExpiry.class);

	void endDueSessions() throws IOException {
		if (this.table.hasExpiredEntries()) {
			this.connection.send(new Command.Tick());
		}
		List<Long> ended = this.table.sessionsOverdueForRenewal()
			.stream()
			.filter(this::isMemberGone)
			.map(Session::id)
			.toList();
		if (!ended.isEmpty()) {
			logger.info("Ending {} sessions, because their members have failed or left", ended.size());
			this.connection.send(new Command.End(ended));
		}
	}

	private boolean isMemberGone(Session session) {
		return this.gossipedVoters.members()
			.stream()
			.anyMatch((member) -> member.name().equals(session.member()) && !member.isPresent());
	}

}
