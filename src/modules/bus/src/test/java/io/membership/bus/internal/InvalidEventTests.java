package io.membership.bus.internal;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import ch.qos.logback.classic.Level;
import io.membership.bus.ClusterRefreshEvent;
import io.membership.bus.RemoteEvent;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class InvalidEventTests {

	@Test
	void unknownTypesStopReachingTheClassLoaderAndValidOnesAreStillFound() {
		Set<String> requested = new HashSet<>();
		ClassLoader loader = new ClassLoader(getClass().getClassLoader()) {
			@Override
			public Class<?> loadClass(String name) throws ClassNotFoundException {
				requested.add(name);
				return super.loadClass(name);
			}
		};
		String accepted = getClass().getPackageName();
		RemoteEventTypes types = new RemoteEventTypes(loader, List.of(accepted, ClusterRefreshEvent.class.getName()));
		for (int i = 0; i < 2000; i++) {
			assertThat(types.find(accepted + ".Unknown" + i)).isNull();
		}
		assertThat(requested.stream().filter((name) -> name.contains(".Unknown")).count()).isEqualTo(1000);
		assertThat(types.find(Sold.class.getName())).isEqualTo(Sold.class);
		assertThat(types.find(ClusterRefreshEvent.class.getName())).isEqualTo(ClusterRefreshEvent.class);
		assertThat(types.find(getClass().getName())).isNull();
	}

	@Test
	void malformedEventsAreAllCountedAndReportedButLoggedOnceAMinute() {
		try (SimulatedApplications applications = new SimulatedApplications();
				RecordedLog log = new RecordedLog("io.membership")) {
			applications.start(0, MessageObserver.NONE);
			MessageChannel sender = MessageChannel.open(RemoteEvents.CHANNEL_NAME,
					applications.world.member(2).cluster(), new MessageChannel.Receiver() {
						@Override
						public void onMessage(String member, byte[] content) {
						}

						@Override
						public void onMessagesLost(String member, long count) {
						}
					});
			for (int minute = 0; minute < 2; minute++) {
				for (int i = 0; i < 50; i++) {
					sender.send(new ByteWriter().text(Sold.class.getName()).u8('{').toByteArray());
				}
				applications.world.advance(Duration.ofSeconds(70));
			}
			assertThat(applications.received()).hasSize(100).containsOnly("lost 1");
			assertThat(InternalCluster.of(applications.world.member(1).cluster()).metrics().listeners().errors())
				.isEqualTo(100);
			assertThat(log.messagesAt(Level.WARN)).hasSize(4).last().asString().contains("49 similar warnings");
		}
	}

	@RemoteEvent
	record Sold(String item) {
	}

}
