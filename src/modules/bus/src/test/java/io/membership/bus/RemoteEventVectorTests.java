package io.membership.bus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.bus.RemoteEventsTests.PriceChanged;
import io.membership.bus.internal.MessageChannel;
import io.membership.bus.internal.RemoteEventTypes;
import io.membership.bus.internal.RemoteEvents;
import io.membership.bus.internal.SimulatedApplications;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.GoldenVectors;
import org.junit.jupiter.api.Test;

import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class RemoteEventVectorTests implements MessageChannel.Receiver {

	private final List<byte[]> messages = new ArrayList<>();

	@Test
	void aRemoteEventMatchesItsGoldenVector() {
		byte[] vector = GoldenVectors.bytes("remote-events", "price-changed");
		SimulatedCluster cluster = SimulatedApplications.withChannels(SimulatedCluster.of(2).start());
		List<Object> received = new ArrayList<>();
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			RemoteEvents events = new RemoteEvents(context, cluster.members().get(0).cluster(), MessageObserver.NONE,
					new RemoteEventTypes(getClass().getClassLoader(), List.of(getClass().getPackageName())),
					new PayloadConverter(new JacksonPayloadCodec()));
			context.addApplicationListener(events);
			context.addApplicationListener((event) -> {
				if (event instanceof ReceivedRemoteEvent<?> remote) {
					received.add(remote.getPayload());
				}
			});
			context.refresh();
			events.start();
			MessageChannel peer = MessageChannel.open("remote-events", cluster.members().get(1).cluster(), this);
			peer.resume();
			peer.send(vector);
			context.publishEvent(new PriceChanged("tea", 3));
			cluster.advance(Duration.ofSeconds(1));
		}
		assertThat(received).containsExactly(new PriceChanged("tea", 3));
		assertThat(this.messages).containsExactly(vector);
	}

	@Override
	public void onMessage(String member, byte[] content) {
		this.messages.add(content);
	}

	@Override
	public void onMessagesLost(String member, long count) {
		throw new AssertionError(count + " messages were lost");
	}

}
