package io.membership.console.internal.overview;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryResult;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.ViewReport;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.LocalNode;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class AgreementCheckTests {

	private final SimulatedCluster cluster = SimulatedCluster.of(5).start();

	private final SimulatedMember self = this.cluster.members().get(0);

	private final SimulatedMember other = this.cluster.members().get(4);

	private final AgreementCheck check = new AgreementCheck(tampered());

	private byte[] answerOfOther;

	private boolean acks = true;

	@Test
	void allMembersAnswerWithoutTheirApplicationsSeeingAQuery() {
		InternalCluster.of(this.other.cluster()).setConsoleLocation("https:8443/actuator/clusterconsole");
		Agreement agreement = watch(6);
		assertThat(agreement.views()).hasSize(5).allMatch((view) -> view.state().equals("agrees"));
		assertThat(viewOfOther(agreement).console()).isEqualTo(
				"https://" + this.other.address().getAddress().getHostAddress() + ":8443/actuator/clusterconsole/");
		assertThat(this.other.events()).noneMatch(SerfEvent.Query.class::isInstance);
	}

	@Test
	void readersShareOneQueryAndNoneIsSentWithoutThem() {
		long before = InternalCluster.of(this.other.cluster()).metrics().count(ClusterMetrics.Counter.QUERIES);
		for (int i = 0; i < 100; i++) {
			this.check.getLatestAndRefresh();
		}
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(InternalCluster.of(this.other.cluster()).metrics().count(ClusterMetrics.Counter.QUERIES))
			.isEqualTo(before + 1);
		assertThat(this.check.getLatestAndRefresh()).as("an expired result").isNull();
	}

	@Test
	void aFailedMemberDoesNotCountAsADisagreementAndHasNoRoundTripTime() {
		LocalNode node = new LocalNode(this.self.cluster());
		this.cluster.awaitAsserted(() -> assertThat(node.estimateRoundTripTime(this.other.name())).isPresent(),
				Duration.ofMinutes(1));
		this.other.crash();
		this.cluster.awaitAgreement(Duration.ofMinutes(2));
		assertThat(watch(6).views()).hasSize(4).allMatch((view) -> view.state().equals("agrees"));
		assertThat(node.estimateRoundTripTime(this.other.name())).isEmpty();
	}

	@Test
	void theHashCoversMembersAndTheirTags() {
		List<ClusterMember> members = this.self.cluster().allMembers();
		long hash = ViewReport.of(members, "").hash();
		assertThat(ViewReport.of(members.subList(1, 5), "").hash()).isNotEqualTo(hash);
		this.self.setTags(Map.of("version", "2"));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(ViewReport.of(this.self.cluster().allMembers(), "").hash()).isNotEqualTo(hash);
		assertThat(ViewReport.decode(new byte[11])).isEmpty();
		assertThat(ViewReport.decode(new byte[5000])).isEmpty();
	}

	@Test
	void aDifferenceIsReportedOnlyWhileItLasts() {
		this.answerOfOther = new ViewReport(42, 4, "").encode();
		assertThat(viewOfOther(watch(6)).state()).isEqualTo("pending");
		assertThat(watch(14).views()).filteredOn((view) -> !view.state().equals("agrees"))
			.containsExactly(new Agreement.View(this.other.name(), "differs", "000000000000002a", 4, null));
		this.answerOfOther = null;
		assertThat(viewOfOther(watch(10)).state()).isEqualTo("agrees");
	}

	@Test
	void aMemberThatDoesNotAnswerIsReported() {
		this.answerOfOther = new byte[0];
		this.acks = false;
		assertThat(viewOfOther(watch(6)).state()).isEqualTo("pending");
		assertThat(viewOfOther(watch(14)).state()).isEqualTo("silent");
	}

	@Test
	void aMemberThatOnlyAcknowledgesIsNotCompared() {
		this.answerOfOther = new byte[0];
		assertThat(viewOfOther(watch(20)).state()).isEqualTo("unsupported");
	}

	/** Returns the local member, except that a test decides what the other replies. */
	private Cluster tampered() {
		return (Cluster) Proxy.newProxyInstance(Cluster.class.getClassLoader(),
				new Class<?>[] { InternalCluster.class }, (proxy, method, arguments) -> {
					Object result = method.invoke(this.self.cluster(), arguments);
					return (result instanceof PendingQuery query)
							? Proxy
								.newProxyInstance(Cluster.class.getClassLoader(), new Class<?>[] { PendingQuery.class },
										(pending, called, none) -> called.getName().equals("result")
												? query.result().thenApply(this::tamper) : called.invoke(query))
							: result;
				});
	}

	private QueryResult tamper(QueryResult result) {
		// the answers can end the query before all acks have arrived
		return new QueryResult(this.acks ? result.answers().stream().map(QueryAnswer::from).toList() : List.of(),
				result.answers()
					.stream()
					.map((answer) -> (this.answerOfOther != null && answer.from().equals(this.other.name()))
							? new QueryAnswer(answer.from(), this.answerOfOther) : answer)
					.toList(),
				result.refusals());
	}

	private Agreement watch(int seconds) {
		for (int i = 0; i < seconds; i++) {
			this.check.getLatestAndRefresh();
			this.cluster.advance(Duration.ofSeconds(1));
		}
		return this.check.getLatestAndRefresh();
	}

	private Agreement.View viewOfOther(Agreement agreement) {
		return agreement.views().stream().filter((it) -> it.name().equals(this.other.name())).findFirst().orElseThrow();
	}

}
