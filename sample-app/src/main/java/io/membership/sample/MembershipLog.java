package io.membership.sample;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.spring.event.MemberLeftEvent;
import io.membership.spring.event.MemberReapedEvent;
import io.membership.spring.event.MemberRecoveredEvent;
import io.membership.spring.event.MemberSuspectedEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.spring.event.MemberlistMessageEvent;
import io.membership.spring.event.UserEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Logs membership changes, with one listener for each event type, and messages. An
 * application that treats all changes alike can listen to {@link MemberEvent} instead.
 */
@Component
class MembershipLog {

	private static final Logger logger = LoggerFactory.getLogger(MembershipLog.class);

	private static final int NAMES_SHOWN = 12;

	private static final List<String> STATUSES = List.of("alive", "suspect", "leaving", "failed", "left");

	private final ClusterTemplate cluster;

	MembershipLog(ClusterTemplate cluster) {
		this.cluster = cluster;
	}

	@EventListener
	void joined(MemberJoinedEvent event) {
		report("joined", event);
	}

	@EventListener
	void updated(MemberUpdatedEvent event) {
		report("updated", event);
	}

	@EventListener
	void left(MemberLeftEvent event) {
		report("left", event);
	}

	@EventListener
	void failed(MemberFailedEvent event) {
		report("failed", event);
	}

	@EventListener
	void reaped(MemberReapedEvent event) {
		report("forgotten", event);
	}

	@EventListener
	void suspected(MemberSuspectedEvent event) {
		report("suspected", event);
	}

	@EventListener
	void recovered(MemberRecoveredEvent event) {
		report("recovered", event);
	}

	/** Hears user events, for example of {@code serf event deploy v7}. */
	@EventListener
	void published(UserEvent event) {
		logger.info("Event {}: {}", printable(event.getName()), printable(event.getText()));
	}

	/** Hears messages of memberlist's protocol, which has no user events. */
	@EventListener
	void received(MemberlistMessageEvent event) {
		logger.info("Message: {}", printable(event.getText()));
	}

	private void report(String kind, MemberEvent event) {
		logger.info("{} {} | {}", printable(event.getMember().name()), kind, overview());
	}

	/** Returns the members by status, for example {@code alive: a, b; failed: c}. */
	private String overview() {
		Map<String, List<String>> names = this.cluster.allMembers()
			.stream()
			.collect(Collectors.groupingBy(MembershipLog::status,
					Collectors.mapping((member) -> printable(member.name()), Collectors.toList())));
		return STATUSES.stream()
			.filter(names::containsKey)
			.map((status) -> status + ": " + shortened(names.getOrDefault(status, List.of())))
			.collect(Collectors.joining("; "));
	}

	private static String status(ClusterMember member) {
		return (member.status() == MemberStatus.SUSPECT) ? "suspect" : member.status().serfName();
	}

	private static String shortened(List<String> names) {
		String shown = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_SHOWN)));
		return (names.size() > NAMES_SHOWN) ? shown + " and " + (names.size() - NAMES_SHOWN) + " more" : shown;
	}

	/** Replaces control characters, with which another member could forge output. */
	private static String printable(String text) {
		return text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
	}

}
