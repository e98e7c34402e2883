package io.membership.catalog;

import java.time.Duration;
import java.util.List;

import io.membership.catalog.CatalogCluster.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Members that are not well leave the calls to others. */
class LoadDrainTests {

	private CatalogCluster cluster = new CatalogCluster(11);

	@Test
	void aStarvedMemberDrainsAndReturnsWithoutAnOperator() {
		formWithWeb(6);
		starve(2);
		this.cluster.awaitAsserted(() -> assertThat(health(2)).isEqualTo(HealthStatus.WARNING), 60);
		assertThat(this.cluster.node(0).passing("web")).containsExactly("n0", "n1", "n3", "n4", "n5");
		assertThat(seen(2).reason()).contains("unhealthy member");
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(health(2)).isEqualTo(HealthStatus.WARNING);
		recover(2);
		this.cluster.world.advance(Duration.ofSeconds(20));
		assertThat(health(2)).as("not before it has been well for a while").isEqualTo(HealthStatus.WARNING);
		this.cluster.awaitAsserted(() -> assertThat(health(2)).isEqualTo(HealthStatus.PASSING), 30);
		assertThat(changesOf("n2")).as("no flapping").hasSize(2);
	}

	@Test
	void membersThatCrashedDoNotCountAgainstTheShare() {
		formWithWeb(3);
		for (int i = 0; i < 4; i++) {
			Node replaced = this.cluster.start("crashed-" + i);
			replaced.member.join(this.cluster.node(0).member);
			replaced.register("web", 8080);
			this.cluster.world.advance(Duration.ofSeconds(10));
			replaced.member.crash();
			this.cluster.nodes.remove(replaced);
			this.cluster.world.advance(Duration.ofMinutes(2));
		}
		starve(0);
		this.cluster.awaitAsserted(() -> assertThat(health(0)).isEqualTo(HealthStatus.WARNING), 60);
	}

	@Test
	void theLastHealthyInstanceStays() {
		formWithWeb(2);
		starve(0);
		starve(1);
		this.cluster.world.advance(Duration.ofSeconds(30));
		int without = 0;
		for (int i = 0; i < 300; i++) {
			this.cluster.world.advance(Duration.ofSeconds(1));
			without += (passing() == 0) ? 1 : 0;
		}
		// both may decide in the same tick, and return to rotation in the next
		assertThat(without).as("seconds without a passing instance").isLessThanOrEqualTo(4);
	}

	@Test
	@Tag("ci")
	void noMoreThanAShareOfTheInstancesDrains() {
		formWithWeb(9);
		for (int i = 0; i < 7; i++) {
			starve(i);
		}
		this.cluster.world.advance(Duration.ofMinutes(3));
		int fewest = 9;
		for (int i = 0; i < 120; i++) {
			this.cluster.world.advance(Duration.ofSeconds(1));
			fewest = Math.min(fewest, passing());
		}
		assertThat(fewest).isBetween(6, 8);
	}

	@Test
	void onlyOneOfFiveInstancesDrains() {
		formWithWeb(5);
		starve(0);
		this.cluster.awaitAsserted(() -> assertThat(health(0)).isEqualTo(HealthStatus.WARNING), 60);
		starve(1);
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(changesOf("n1")).isEmpty();
	}

	@Test
	void aMemberThatMayBecomeCriticalWarnsFirst() {
		this.cluster = new CatalogCluster(12,
				CatalogConfig.DEFAULT.withDrain(CatalogConfig.Drain.DEFAULT.withStatus(HealthStatus.CRITICAL)));
		formWithWeb(4);
		starve(2);
		this.cluster.awaitAsserted(() -> assertThat(health(2)).isEqualTo(HealthStatus.CRITICAL), 60);
		assertThat(changesOf("n2")).containsExactly("HealthChanged web/web@n2[warning]",
				"HealthChanged web/web@n2[critical]");
	}

	@Test
	void aSinglePauseChangesNothing() {
		formWithWeb(4);
		for (int i = 0; i < 5; i++) {
			this.cluster.node(2).member.pause(Duration.ofSeconds(3));
			this.cluster.world.advance(Duration.ofSeconds(20));
		}
		assertThat(changesOf("n2")).isEmpty();
	}

	@Test
	void aMemberWithDrainingDisabledDoesNotDrain() {
		this.cluster = new CatalogCluster(12, CatalogConfig.DEFAULT.withDrain(CatalogConfig.Drain.OFF));
		formWithWeb(4);
		starve(2);
		this.cluster.world.advance(Duration.ofMinutes(2));
		assertThat(changesOf("n2")).isEmpty();
	}

	private void formWithWeb(int members) {
		this.cluster.form(members);
		this.cluster.nodes.forEach((node) -> node.register("web", 8080));
		this.cluster.awaitAsserted(() -> assertThat(passing()).isEqualTo(members), 5);
		this.cluster.world.advance(Duration.ofSeconds(10));
	}

	private void starve(int member) {
		this.cluster.node(member).member.faults().throttle(Duration.ofMillis(300), Duration.ofSeconds(1));
	}

	private void recover(int member) {
		this.cluster.node(member).member.faults().throttle(Duration.ofSeconds(1), Duration.ofSeconds(1));
	}

	/** Returns how many instances pass in the view of a member that is never starved. */
	private int passing() {
		return observer().passing("web").size();
	}

	private Node observer() {
		return this.cluster.node(this.cluster.nodes.size() - 1);
	}

	private CatalogInstance seen(int member) {
		return observer().services.catalog()
			.instances("web")
			.stream()
			.filter((instance) -> instance.member().equals("n" + member))
			.findFirst()
			.orElseThrow();
	}

	private HealthStatus health(int member) {
		return seen(member).health();
	}

	private List<String> changesOf(String member) {
		return observer().happened()
			.stream()
			.filter((event) -> event.startsWith("HealthChanged web/web@" + member))
			.toList();
	}

}
