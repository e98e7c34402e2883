package io.membership.leadership.integration;

import java.util.ArrayList;
import java.util.List;

import io.membership.leadership.Leadership;
import io.membership.leadership.LeadershipGrantedEvent;
import io.membership.leadership.LeadershipRevokedEvent;
import org.junit.jupiter.api.Test;

import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

class IntegrationLeaderEventsTests {

	private final List<Object> published = new ArrayList<>();

	@Test
	void eachEventIsPublishedAsOneOfSpringIntegration() {
		Leadership leadership = mock();
		given(leadership.isLeader("reports")).willReturn(true);
		IntegrationLeaderEvents events = new IntegrationLeaderEvents(this.published::add);
		events.onApplicationEvent(new LeadershipGrantedEvent(leadership, "reports", 1));
		events.onApplicationEvent(new LeadershipRevokedEvent(leadership, "reports", 1));
		assertThat(this.published).extracting(Object::getClass)
			.containsExactly(OnGrantedEvent.class, OnRevokedEvent.class);
		AbstractLeaderEvent granted = (AbstractLeaderEvent) this.published.get(0);
		assertThat(granted.getRole()).isEqualTo("reports");
		assertThat(granted.getContext().isLeader()).isTrue();
		granted.getContext().yield();
		verify(leadership).yield("reports");
	}

}
