package io.membership.bus.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.channel.Channels;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Application contexts that exchange remote events in virtual time. */
public final class SimulatedApplications implements AutoCloseable {

	final SimulatedCluster world = withChannels(SimulatedCluster.of(2).start());

	/** The payloads and loss reports that the applications have received. */
	private final List<Object> received = new ArrayList<>();

	private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();

	private final List<RemoteEvents> senders = new ArrayList<>();

	/**
	 * Lets all members know each other's channels, as they do from their join in Spring.
	 */
	public static SimulatedCluster withChannels(SimulatedCluster cluster) {
		cluster.members().forEach((member) -> Channels.of(member.cluster()));
		cluster.advance(Duration.ofSeconds(1));
		return cluster;
	}

	/** Starts an application on one of the two members. */
	AnnotationConfigApplicationContext start(int index, MessageObserver observer, Class<?>... components) {
		SimulatedMember member = this.world.members().get(index);
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		RemoteEvents events = new RemoteEvents(context, member.cluster(), observer,
				new RemoteEventTypes(getClass().getClassLoader(), List.of(RemoteEvent.class.getPackageName())),
				new PayloadConverter(new JacksonPayloadCodec()));
		context.addApplicationListener(events);
		context.addApplicationListener((event) -> {
			if (event instanceof ReceivedRemoteEvent<?> remote) {
				this.received.add(remote.getPayload());
			}
			else if (event instanceof RemoteEventsLostEvent lost) {
				this.received.add("lost " + lost.getCount());
			}
		});
		for (Class<?> component : components) {
			context.register(component);
		}
		context.refresh();
		events.start();
		this.contexts.add(context);
		this.senders.add(events);
		return context;
	}

	/** Stops the remote events of all applications, as their shutdown does. */
	void stopSending() {
		this.senders.forEach(RemoteEvents::stopAsync);
	}

	/** Returns what has arrived one second later. */
	List<Object> received() {
		this.world.advance(Duration.ofSeconds(1));
		return List.copyOf(this.received);
	}

	@Override
	public void close() {
		this.contexts.forEach(AnnotationConfigApplicationContext::close);
	}

}
