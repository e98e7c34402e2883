package io.membership.repository;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.MemberChange;
import io.membership.jobs.Coordination;
import io.membership.jobs.QuorumConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.testing.DocumentExamples;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.BeanUtils;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the example {@code Restarts} of the guide to scheduled jobs in a simulated
 * cluster.
 */
@Tag("checks")
class RestartRecipeTests {

	private static URLClassLoader loader;

	private final List<String> requests = new ArrayList<>();

	private SimulatedCluster cluster;

	@BeforeAll
	static void compileExample(@TempDir Path classes) throws Exception {
		DocumentExamples.compile(DocumentExamples.all()
			.stream()
			.filter((example) -> example.getName().endsWith("/Restarts.java"))
			.toList(), classes);
		loader = new URLClassLoader(new URL[] { classes.toUri().toURL() }, RestartRecipeTests.class.getClassLoader());
	}

	@AfterAll
	static void closeLoader() throws IOException {
		loader.close();
	}

	@Test
	void oneOfTheSurvivorsStartsAMemberThatHasExited() throws Exception {
		SimulatedMember failing = startCluster(1);
		failing.crash();
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.requests).containsExactly("startUnlessRunning " + failing.name());
	}

	@Test
	void onlyAMemberThatStaysCutOffIsRestarted() throws Exception {
		for (int seconds = 1; seconds <= 130; seconds++) {
			SimulatedMember cutOff = startCluster(seconds);
			this.cluster.partition(cutOff);
			this.cluster.advance(Duration.ofSeconds(seconds));
			this.cluster.heal();
			this.cluster.advance(Duration.ofSeconds(90));
			assertThat(this.requests).as("after an outage of %d s", seconds)
				.isSubsetOf("restart " + cutOff.name())
				.hasSizeBetween((seconds > 90) ? 1 : 0, 1);
		}
	}

	private SimulatedMember startCluster(long seed) throws Exception {
		this.requests.clear();
		this.cluster = SimulatedCluster.of(3)
			.seed(seed)
			.settings((config) -> config.withTags(Map.of("supervisor", "true")))
			.start();
		TaskScheduler scheduler = proxy(TaskScheduler.class, (proxy, method, arguments) -> {
			if (method.getName().equals("getClock")) {
				return Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
			}
			this.cluster.simulation()
				.after(Duration.between(Instant.EPOCH, (Instant) arguments[1]), (Runnable) arguments[0]);
			return null;
		});
		Object platform = proxy(loader.loadClass("Restarts$Platform"),
				(proxy, method, arguments) -> this.requests.add(method.getName() + " " + arguments[0]));
		for (SimulatedMember member : this.cluster.members()) {
			Coordination coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT.withSize(2));
			coordination.start();
			Object restarts = BeanUtils.instantiateClass(loader.loadClass("Restarts").getDeclaredConstructors()[0],
					ClusterTemplate.create(member.cluster(), new JacksonPayloadCodec()), coordination.owners(),
					scheduler, platform);
			member.cluster().subscribeToMembers((change, changed) -> {
				if (change == MemberChange.FAILED) {
					ReflectionTestUtils.invokeMethod(restarts, "onFailure", new MemberFailedEvent(changed));
				}
			});
		}
		this.cluster.advance(Duration.ofSeconds(15));
		return this.cluster.member(3);
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] { type }, handler));
	}

}
