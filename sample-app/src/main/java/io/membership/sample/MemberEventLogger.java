package io.membership.sample;

import io.membership.spring.ClusterTemplate;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.spring.event.MemberLeftEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Logs each member that joins, is updated, leaves, or fails. */
@Component
class MemberEventLogger {

	private static final Logger logger = LoggerFactory.getLogger(MemberEventLogger.class);

	private final ClusterTemplate cluster;

	MemberEventLogger(ClusterTemplate cluster) {
		this.cluster = cluster;
	}

	@EventListener
	void onJoined(MemberJoinedEvent event) {
		logger.info("Joined: {}, cluster size: {}", event.getMember(), this.cluster.members().size());
	}

	@EventListener
	void onUpdated(MemberUpdatedEvent event) {
		logger.info("Updated: {}", event.getMember());
	}

	@EventListener
	void onLeft(MemberLeftEvent event) {
		logger.info("Left: {}, cluster size: {}", event.getMember(), this.cluster.members().size());
	}

	@EventListener
	void onFailed(MemberFailedEvent event) {
		logger.info("Failed: {}, cluster size: {}", event.getMember(), this.cluster.members().size());
	}

}
