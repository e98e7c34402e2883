package io.membership.cluster.internal;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

import io.membership.cluster.ClusterScenario;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.SerfEvent;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Spans that travel with queries and user events, in virtual time. */
class TraceParentTests extends ClusterScenario {

	private static final String SPAN = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

	@Test
	void queriesAndEventsCarryTheSpanOfTheirSender() {
		form(3);
		finish(InternalCluster.of(node(0).cluster()).publish("deploy", bytes("v7"), false, SPAN));
		ask(QueryRequest.of("load", bytes("")).withTraceParent(SPAN));
		run(5);
		assertThat(this.nodes).allSatisfy((node) -> {
			assertThat(spans(node)).containsExactlyInAnyOrder("deploy " + SPAN, "load " + SPAN);
			assertThat(node.userEvents()).containsExactly("deploy=v7");
		});
	}

	@Test
	void anEventPublishedBeforeTheJoinKeepsItsSpan() {
		SimulatedMember first = start("first", (config) -> config);
		finish(InternalCluster.of(first.cluster()).publish("deploy", bytes(""), false, SPAN));
		SimulatedMember second = start("second", (config) -> config);
		finish(second.join(first));
		run(5);
		assertThat(spans(second)).containsExactly("deploy " + SPAN);
	}

	@Test
	void aMessageThatFitsOnlyWithoutTheSpanIsSentWithoutIt() {
		form(2);
		finish(InternalCluster.of(node(0).cluster()).publish("deploy", new byte[450], false, SPAN));
		ask(QueryRequest.of("load", new byte[850]).withTraceParent(SPAN));
		run(5);
		assertThat(spans(node(1))).containsExactlyInAnyOrder("deploy null", "load null");
	}

	@Test
	void anInvalidSpanIsIgnored() {
		form(2);
		finish(InternalCluster.of(node(0).cluster()).publish("own", bytes(""), false, "no span"));
		inject(node(1), new SerfMessage.UserEvent(50, "forged", bytes(""), false, SPAN + "\n", 0));
		ask(QueryRequest.of("load", bytes("")).withTraceParent(SPAN.toUpperCase(Locale.ROOT)));
		run(5);
		assertThat(spans(node(1))).containsExactlyInAnyOrder("own null", "forged null", "load null");
	}

	private void ask(QueryRequest request) {
		finish(node(0).cluster().query(request, new Answers()).result());
	}

	/** The user events and queries that a member has received, each with its span. */
	private static List<String> spans(SimulatedMember node) {
		return node.events().stream().mapMulti((SerfEvent event, Consumer<String> spans) -> {
			if (event instanceof SerfEvent.User user) {
				spans.accept(user.name() + " " + user.traceParent());
			}
			else if (event instanceof SerfEvent.Query query) {
				spans.accept(query.query().name() + " " + query.query().traceParent().orElse(null));
			}
		}).toList();
	}

}
