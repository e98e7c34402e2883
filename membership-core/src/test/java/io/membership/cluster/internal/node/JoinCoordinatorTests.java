package io.membership.cluster.internal.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.cluster.ClusterScenario;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.JoinResult;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Joins on an event loop that is faster than the calling thread. */
class JoinCoordinatorTests extends ClusterScenario {

	private final Queue<Runnable> afterExecute = new ArrayDeque<>();

	@Test
	void aJoinIsAnnouncedOnTheEventLoopEvenIfItEndsBeforeTheCallReturns() {
		form(1);
		InternalSimulation.of(this.simulation)
			.decorateTransports((factory) -> intercept(TransportFactory.class, factory));
		SimulatedMember joiner = start("joiner", (config) -> config);
		ClusterMetrics metrics = InternalCluster.of(joiner.cluster()).metrics();
		AtomicLong timeSetByEventLoop = new AtomicLong();
		this.afterExecute.add(() -> {
			run(1);
			timeSetByEventLoop.set(metrics.value(ClusterMetrics.Gauge.MEMBER_TIME));
		});
		CompletableFuture<JoinResult> joined = joiner.join(node(0));
		assertThat(metrics.value(ClusterMetrics.Gauge.MEMBER_TIME)).isGreaterThan(1)
			.isEqualTo(timeSetByEventLoop.get());
		assertThat(finish(joined).reached()).isEqualTo(1);
	}

	private <T> T intercept(Class<T> type, Object target) {
		InvocationHandler handler = (proxy, method, arguments) -> {
			Object result = method.invoke(target, arguments);
			if (method.getName().equals("execute") && !this.afterExecute.isEmpty()) {
				this.afterExecute.remove().run();
			}
			return (result instanceof Transport || result instanceof NodeRuntime)
					? intercept(method.getReturnType(), result) : result;
		};
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

}
