package io.membership.discovery.internal.cloud;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;

import io.membership.discovery.ServiceEvent;
import io.membership.discovery.ServiceRegisteredEvent;
import io.membership.testing.ExpectedError;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.client.discovery.event.HeartbeatEvent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class CatalogHeartbeatTests {

	private final ServiceEvent change = mock(ServiceRegisteredEvent.class);

	private final ScheduledExecutorService timer = mock(ScheduledExecutorService.class);

	private final Queue<Runnable> due = new ArrayDeque<>();

	private final List<Long> delays = new ArrayList<>();

	private final List<Object> values = new ArrayList<>();

	private Runnable listener = () -> {
	};

	private final CatalogHeartbeat heartbeat = new CatalogHeartbeat((event) -> {
		this.values.add(((HeartbeatEvent) event).getValue());
		this.listener.run();
	}, this.timer);

	@BeforeEach
	void recordTimers() {
		given(this.timer.schedule(any(Runnable.class), anyLong(), any())).willAnswer((call) -> {
			this.due.add(call.getArgument(0));
			this.delays.add(call.getArgument(1));
			return null;
		});
	}

	@Test
	void aBatchOfChangesCausesOneEvent() {
		for (int i = 0; i < 2000; i++) {
			this.heartbeat.onApplicationEvent(this.change);
		}
		runTimers();
		this.heartbeat.onApplicationEvent(this.change);
		runTimers();
		assertThat(this.values).containsExactly(2000L, 2001L);
	}

	@Test
	@ExpectedError("A listener of HeartbeatEvent")
	void aChangeWhileAListenerRunsAndFailsIsPublishedAfterAPause() {
		this.listener = () -> {
			if (this.values.size() == 1) {
				this.heartbeat.onApplicationEvent(this.change);
				throw new IllegalStateException("expected");
			}
		};
		this.heartbeat.onApplicationEvent(this.change);
		runTimers();
		assertThat(this.values).containsExactly(1L, 2L);
		assertThat(this.delays).containsExactly(100L, 1000L, 1000L);
	}

	private void runTimers() {
		while (!this.due.isEmpty()) {
			this.due.remove().run();
		}
	}

}
