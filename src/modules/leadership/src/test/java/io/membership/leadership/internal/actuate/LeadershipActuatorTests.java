package io.membership.leadership.internal.actuate;

import java.time.Duration;
import java.util.Optional;

import io.membership.leadership.internal.actuate.ClusterLeadershipEndpoint.Description;
import io.membership.leadership.internal.actuate.ClusterLeadershipEndpoint.HeldRole;
import io.membership.leadership.internal.session.Candidacies;
import io.membership.leadership.internal.session.LocalVoter;
import io.membership.leadership.internal.session.RoleListener;
import io.membership.leadership.internal.session.SessionKeeper;
import io.membership.leadership.internal.voter.LeaderMonitor;
import io.membership.leadership.internal.voter.StandaloneVoter;
import io.membership.leadership.internal.voter.VoterRunner;
import io.membership.spring.internal.actuate.ErrorDescriptor;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class LeadershipActuatorTests {

	private final LocalVoter voter = new LocalVoter();

	private final SessionKeeper sessions = this.voter.member("one");

	private final Candidacies candidacies = new Candidacies(this.sessions, this.voter.connection(),
			mock(RoleListener.class), Duration.ofHours(1));

	private final ClusterLeadershipEndpoint endpoint = new ClusterLeadershipEndpoint(this.candidacies,
			this.voter.connection(), Optional.empty());

	@BeforeEach
	void lead() {
		this.candidacies.stand("reports");
		this.candidacies.start();
		await("the role").until(() -> this.candidacies.isLeader("reports"));
	}

	@AfterEach
	void stop() {
		this.candidacies.stop();
		this.sessions.close();
	}

	@Test
	void theEndpointShowsWhichMemberHoldsALock() {
		Description shown = (Description) body(this.endpoint.leadership(null), 200);
		assertThat(shown.sessions()).containsExactly("one");
		assertThat(shown.roles())
			.containsExactly(new HeldRole("reports", "one", this.candidacies.token("reports").orElseThrow()));
	}

	@Test
	void theEndpointReportsTheReasonForARefusal() {
		assertThat(body(this.endpoint.leadership("perfect"), 400)).asString().contains("consistent");
		assertThat(body(this.endpoint.change("explode", "a"), 400)).asString().contains("transfer");
		assertThat(body(this.endpoint.change("transfer", "a"), 400)).asString().contains("not a voter");
		assertThat(body(this.endpoint.change("yield", "a"), 400)).asString().contains("does not hold");
		this.voter.reachable = false;
		assertThat(body(this.endpoint.leadership("consistent"), 503)).isInstanceOf(ErrorDescriptor.class);
		this.voter.reachable = true;
	}

	@Test
	void theEndpointReleasesARole() {
		body(this.endpoint.change("yield", "reports"), 200);
		await("the end").until(() -> !this.candidacies.isLeader("reports"));
	}

	@Test
	void healthAndMetersShowTheRole() {
		LeaderMonitor monitor = mock(LeaderMonitor.class);
		given(monitor.problem()).willReturn("");
		Health health = new LeadershipHealthIndicator(this.candidacies, Optional.empty(), monitor).health();
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails()).hasToString("{roles={reports=true}}");
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		new LeadershipMeters(this.candidacies, Optional.empty(), mock(), this.voter,
				Tags.of("membership.cluster", "shop"))
			.bindTo(registry);
		assertThat(registry.get("membership.leadership.roles").tag("membership.cluster", "shop").gauge().value())
			.isOne();
		assertThat(registry.get("membership.leadership.lost").functionCounter().count()).isZero();
	}

	@Test
	void healthIsUnknownWhileTheLocalVoterHasNotCaughtUp() {
		LeaderMonitor monitor = mock();
		given(monitor.problem()).willReturn("");
		VoterRunner runner = mock();
		given(runner.problem()).willReturn("it does not follow the leading voter");
		Health health = new LeadershipHealthIndicator(this.candidacies, Optional.of(runner), monitor).health();
		assertThat(health.getStatus()).isEqualTo(Status.UNKNOWN);
		assertThat(health.getDetails()).containsEntry("voter", "it does not follow the leading voter");
	}

	@Test
	void aMemberThatDoesNotVoteReportsThatItIsNotTheLeadingVoterUnlessItIsStandalone() {
		StandaloneVoter standalone = mock();
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		new LeadershipMeters(this.candidacies, Optional.empty(), standalone, this.voter, Tags.empty()).bindTo(registry);
		assertThat(registry.get("membership.leadership.voter.leading").gauge().value()).isZero();
		given(standalone.isActive()).willReturn(true);
		assertThat(registry.get("membership.leadership.voter.leading").gauge().value()).isOne();
	}

	private static OperationResponseBody body(WebEndpointResponse<OperationResponseBody> response, int status) {
		assertThat(response.getStatus()).isEqualTo(status);
		return response.getBody();
	}

}
