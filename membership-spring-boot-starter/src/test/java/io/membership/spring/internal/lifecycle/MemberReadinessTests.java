package io.membership.spring.internal.lifecycle;

import java.util.ArrayList;
import java.util.List;

import io.membership.cluster.LifecycleState;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.ArgumentCaptor;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

class MemberReadinessTests {

	private final InternalCluster cluster = mock(InternalCluster.class);

	private final ApplicationAvailabilityBean availability = new ApplicationAvailabilityBean();

	private final GenericApplicationContext parent = new GenericApplicationContext();

	private final GenericApplicationContext context = new GenericApplicationContext(this.parent);

	@AfterEach
	void close() {
		this.context.close();
		this.parent.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aNameThatIsLostDuringStartupKeepsTheApplicationFromAcceptingTraffic(boolean recordedInParent) {
		refresh(recordedInParent ? this.parent : this.context);
		List<Object> received = new ArrayList<>();
		this.context.addApplicationListener((event) -> {
			if (event instanceof AvailabilityChangeEvent<?> change) {
				received.add(change.getState());
			}
		});
		changeTo(LifecycleState.NAME_LOST);
		finishStartup();
		assertThat(this.availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
		assertThat(received).containsExactly(ReadinessState.ACCEPTING_TRAFFIC, ReadinessState.REFUSING_TRAFFIC);
		changeTo(LifecycleState.ALIVE);
		assertThat(this.availability.getReadinessState()).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
	}

	@Test
	void aNameThatIsRegainedDuringStartupDoesNotMakeTheApplicationReady() {
		refresh(this.context);
		changeTo(LifecycleState.NAME_LOST);
		changeTo(LifecycleState.ALIVE);
		assertThat(this.availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
	}

	@Test
	@Verifies("traffic-refusal")
	void theApplicationsOwnRefusalOutlastsTheConflict() {
		refresh(this.context);
		finishStartup();
		changeTo(LifecycleState.NAME_LOST);
		AvailabilityChangeEvent.publish(this.context, ReadinessState.REFUSING_TRAFFIC);
		changeTo(LifecycleState.ALIVE);
		assertThat(this.availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
		AvailabilityChangeEvent.publish(this.context, ReadinessState.ACCEPTING_TRAFFIC);
		assertThat(this.availability.getReadinessState()).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
	}

	@Test
	void aMemberThatLeavesWithoutItsNameKeepsRefusingTraffic() {
		refresh(this.context);
		finishStartup();
		changeTo(LifecycleState.NAME_LOST);
		changeTo(LifecycleState.LEFT);
		assertThat(this.availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
	}

	private void refresh(GenericApplicationContext recorder) {
		given(this.cluster.memberlist()).willReturn(mock(InternalMemberlist.class));
		this.context.registerBean(MemberReadiness.class,
				() -> new MemberReadiness(this.context, new LocalNode(this.cluster)));
		recorder.registerBean(ApplicationAvailabilityBean.class, () -> this.availability);
		this.parent.refresh();
		this.context.refresh();
	}

	private void finishStartup() {
		this.context
			.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0], this.context, null));
		AvailabilityChangeEvent.publish(this.context, ReadinessState.ACCEPTING_TRAFFIC);
	}

	private void changeTo(LifecycleState state) {
		given(this.cluster.state()).willReturn(state);
		ArgumentCaptor<Runnable> action = ArgumentCaptor.captor();
		verify(this.cluster).whenNameLostOrHeld(action.capture());
		action.getValue().run();
	}

}
