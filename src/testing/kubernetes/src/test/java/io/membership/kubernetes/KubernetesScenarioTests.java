package io.membership.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.testing.Eventually;
import io.membership.testing.LoadScaledTimeout;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Operates the Helm chart on a {@link KubernetesCluster} under request load. The release
 * {@code orders} has three pods with jobs, and the release {@code shop} calls it. The
 * scenarios share one installation because it is expensive.
 */
@Tag("slow")
@RequiresVirtualNetwork
@RequiresProgram("kube-proxy")
@Timeout(1800)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesScenarioTests {

	private static final List<String> JOBS = List.of("billing", "cleanup");

	private static final List<String> ORDERS = List.of("image=orders:1", "replicas=3", "nodeSelector.pool=workers",
			"env.SPRING_APPLICATION_NAME=orders", "env.POD_JOBS=true");

	private Path folder;

	private KubernetesCluster cluster;

	private final List<String> lostPods = new ArrayList<>();

	private long start;

	@BeforeAll
	@Timeout(1800)
	void install() throws IOException {
		this.folder = Files.createTempDirectory(Path.of("target"), "kubernetes-");
		this.cluster = new KubernetesCluster(this.folder);
		List.of("node-1", "node-2", "node-3").forEach((node) -> this.cluster.kubelet().addNode(node, "workers"));
		this.cluster.kubelet().addNode("edge", "edge");
		this.cluster.helm("install", "orders", ORDERS);
		this.cluster.helm("install", "shop", List.of("image=shop:1", "replicas=1", "cluster=orders",
				"nodeSelector.pool=edge", "env.SPRING_APPLICATION_NAME=shop", "env.POD_CALLER=true"));
		awaitSteadyState("orders:1", 3);
	}

	@BeforeEach
	void beginScenario() {
		this.start = System.currentTimeMillis();
	}

	@AfterEach
	void noHealthyMemberWasDeclaredFailed() {
		note("Calls: %d through the Service, %d by name, %d lost. Longest pauses: %s, %s".formatted(
				seen("service").size(), seen("catalog").size(), seen("lost").size(), longestPause("billing"),
				longestPause("cleanup")));
		assertThat(this.cluster.kubelet().problems()).isEmpty();
		assertThat(seen("failed", 0)).filteredOn((each) -> !this.lostPods.contains(each.detail())).isEmpty();
	}

	@AfterAll
	void removeCluster() {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Test
	@Order(1)
	void anInstallationFormsOneClusterWithOneOwnerForEachJob() {
		awaitSteadyState("orders:1", 3);
		assertThat(seen("lost")).isEmpty();
		assertThat(running("orders")).extracting(Pod::node).hasSize(3).doesNotHaveDuplicates();
		for (String work : JOBS) {
			assertThat(seen(work).stream().map(Observation::pod).distinct()).as(work).hasSize(1);
		}
	}

	@Test
	@Order(2)
	void aRollingUpdateLosesNoCallAndKeepsTheJobsRunning() {
		this.cluster.helm("upgrade", "orders", Stream.concat(ORDERS.stream(), Stream.of("image=orders:2")).toList());
		awaitSteadyState("orders:2", 3);
		assertThat(seen("lost")).isEmpty();
		assertJobsPausedLessThan(Duration.ofSeconds(5));
	}

	@Test
	@Order(3)
	void scalingDownToOnePodAndUpAgainLosesNoCallAndKeepsTheJobsRunning() {
		String image = running("orders").get(0).image();
		scale(1);
		awaitSteadyState(image, 1);
		Pod remaining = running("orders").get(0);
		assertThat(List.of("liveness", "readiness")).allMatch((group) -> isUp(remaining, group));
		scale(3);
		awaitSteadyState(image, 3);
		assertThat(seen("lost")).isEmpty();
		assertJobsPausedLessThan(Duration.ofSeconds(5));
	}

	@Test
	@Order(4)
	void afterTheLossOfAnOwnersNodeOtherPodsTakeOverAndTheLostOnesAreReplaced() {
		List<Observation> runs = seen("billing", 0);
		Pod owner = runs.get(runs.size() - 1).pod();
		List<String> lost = this.cluster.kubelet().loseNode(owner.node()).stream().map(Pod::member).toList();
		this.lostPods.addAll(lost);
		await("the detection of " + lost, () -> details("failed", this.start).containsAll(lost));
		await("the eviction of " + lost,
				() -> this.cluster.kubelet()
					.pods()
					.stream()
					.filter((pod) -> lost.contains(pod.member()))
					.allMatch(Pod::isDeleted));
		// as a cloud provider's controller does
		this.cluster.kubectl("delete", "node", owner.node());
		awaitSteadyState(owner.image(), 3);
		assertJobsPausedLessThan(Duration.ofSeconds(30));
	}

	@Test
	@Order(5)
	void aPodOfAnotherReleaseWithTheSameKeyAtTheAddressOfALostPodStaysOutOfTheCluster() {
		Pod victim = running("orders").get(0);
		this.lostPods.add(victim.member());
		victim.lose();
		this.cluster.network().reuse(victim.address());
		this.cluster.helm("install", "billing", List.of("image=billing:1", "replicas=1",
				"encryption.existingSecret=orders-gossip", "env.SPRING_APPLICATION_NAME=billing"));
		await("the other release", () -> running("billing").stream().anyMatch(Pod::isReady));
		Pod other = running("billing").get(0);
		assertThat(other.address()).isEqualTo(victim.address());
		this.cluster.kubectl("delete", "pod", victim.name(), "--force");
		await("an attempt to reconnect to the lost pod",
				() -> other.log().contains("belongs to a cluster of another name"));
		awaitSteadyState(victim.image(), 3);
		assertThat(this.cluster.get(other, "/members")).isEqualTo(other.member() + "=ALIVE");
		assertThat(seen("joined")).filteredOn((each) -> !each.pod().equals(other))
			.extracting(Observation::detail)
			.doesNotContain(other.member());
		// until the lost pod is declared failed, calls go to its address; the caller
		// is sequential, so one such call may still be in progress afterward
		long detected = seen("failed").stream().mapToLong(Observation::time).max().orElseThrow();
		assertThat(seen("catalog", detected).stream().skip(1).map(Observation::detail)).isNotEmpty()
			.doesNotContain(other.member());
		assertJobsPausedLessThan(Duration.ofSeconds(30));
	}

	private boolean isUp(Pod pod, String healthGroup) {
		return this.cluster.get(pod, "/actuator/health/" + healthGroup).contains("UP");
	}

	private void scale(int members) {
		this.cluster.kubectl("scale", "deployment/orders", "--replicas=" + members);
	}

	/**
	 * Waits until exactly these pods run, see each other, answer calls and do the work.
	 */
	private void awaitSteadyState(String image, int count) {
		await(count + " ready pods of " + image,
				() -> running("orders").size() == count
						&& running("orders").stream().allMatch((pod) -> pod.isReady() && pod.image().equals(image))
						&& running("shop").stream().anyMatch(Pod::isReady));
		Set<String> names = running("orders").stream().map(Pod::member).collect(Collectors.toSet());
		for (Pod pod : running("orders")) {
			await("all members in the view of " + pod, () -> {
				String view = this.cluster.get(pod, "/members");
				return names.stream().allMatch((name) -> view.contains(name + "=ALIVE"));
			});
		}
		long now = System.currentTimeMillis();
		await("an answer from each pod through the Service", () -> details("service", now).containsAll(names));
		for (String work : List.of("catalog", "billing", "cleanup")) {
			await("ten runs of " + work, () -> seen(work, now).size() >= 10);
		}
	}

	private void assertJobsPausedLessThan(Duration limit) {
		for (String work : JOBS) {
			assertThat(longestPause(work)).as("longest pause of %s", work).isLessThan(LoadScaledTimeout.of(limit));
		}
	}

	private Duration longestPause(String work) {
		long previous = this.start;
		long longest = 0;
		for (Observation run : seen(work)) {
			longest = Math.max(longest, run.time() - previous);
			previous = run.time();
		}
		return Duration.ofMillis(longest);
	}

	private List<Pod> running(String prefix) {
		return this.cluster.kubelet()
			.pods()
			.stream()
			.filter((pod) -> pod.name().startsWith(prefix) && pod.isRunning())
			.toList();
	}

	private Set<String> details(String kind, long since) {
		return seen(kind, since).stream().map(Observation::detail).collect(Collectors.toSet());
	}

	private List<Observation> seen(String kind) {
		return seen(kind, this.start);
	}

	private List<Observation> seen(String kind, long since) {
		return this.cluster.kubelet()
			.pods()
			.stream()
			.flatMap(Observation::of)
			.filter((each) -> each.kind().equals(kind) && each.time() >= since)
			.sorted(Comparator.comparingLong(Observation::time))
			.toList();
	}

	/** Keeps a timeline with the measurements beside the logs of the pods. */
	private void note(String text) {
		try {
			Files.writeString(this.folder.resolve("timeline.txt"), Instant.now() + " " + text + "\n",
					StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void await(String what, Callable<Boolean> condition) {
		note("Waiting for " + what);
		Eventually.await(what)
			.atMost(LoadScaledTimeout.of(Duration.ofMinutes(4)))
			.pollInterval(Duration.ofSeconds(1))
			.until(() -> {
				assertThat(this.cluster.kubelet().problems()).isEmpty();
				return condition.call();
			});
	}

}
