package io.membership.spring.event;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.gossip.Broadcast;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.LocalNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class MessagesLostEventTests {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aLongPartitionIsReportedBeforeTheNextMessageOfTheSender(boolean serf) {
		SimulatedCluster cluster = (serf ? SimulatedCluster.of(3) : SimulatedCluster.of(3).memberlist()).start();
		SimulatedMember sender = cluster.members().get(0);
		SimulatedMember receiver = cluster.members().get(2);
		List<String> published = new ArrayList<>();
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			LocalNode node = new LocalNode(serf ? receiver.cluster() : receiver.memberlist());
			context.registerBean(MembershipEventPublisher.class,
					() -> new MembershipEventPublisher(context, () -> node));
			context.addApplicationListener((event) -> {
				if (event instanceof MessagesLostEvent lost) {
					published.add(lost.getCount() + " of " + lost.getSender());
				}
				else if (event instanceof UserEvent user) {
					published.add(user.getName());
				}
				else if (event instanceof UserMessageEvent message) {
					published.add(message.getText());
				}
			});
			context.refresh();
			cluster.partition(receiver);
			send(sender, "first", serf);
			send(sender, "second", serf);
			cluster.advance(Duration.ofMinutes(6));
			cluster.heal();
			cluster.awaitAgreement(Duration.ofMinutes(2));
			send(sender, "later", serf);
			cluster.advance(Duration.ofSeconds(1));
		}
		assertThat(published).containsSubsequence("2 of " + sender.name(), "later");
		if (serf) {
			assertThat(cluster.timeline()).contains("loses 2 messages of " + sender.name());
		}
	}

	private static void send(SimulatedMember sender, String text, boolean serf) {
		if (serf) {
			sender.sendEvent(text, "");
		}
		else {
			sender.memberlist().broadcastDirect(Broadcast.unique(text.getBytes(StandardCharsets.UTF_8)));
		}
	}

}
