package io.membership.campaign;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.NodeRuntime;
import io.membership.simulation.internal.InternalSimulation;
import org.jspecify.annotations.Nullable;

/**
 * Makes sends, connections and blocking tasks throw at random. A member that reports that
 * it has stopped is restarted, as by a liveness probe. After the faults, every member
 * must be able to publish, ask, change its tags and receive events.
 */
final class InjectedExceptions implements Checker {

	private final RuntimeException injected = new IllegalStateException("injected by the campaign");

	private final CampaignCluster cluster;

	private final Map<InetSocketAddress, Double> sendFailureRates = new HashMap<>();

	private final Set<InetSocketAddress> failingExecutors = new HashSet<>();

	/** The members whose blocking task has thrown, and that have yet to report it. */
	private final Set<InetSocketAddress> unreported = new HashSet<>();

	private final Map<String, BooleanSupplier> expectations = new LinkedHashMap<>();

	private int thrownCount;

	InjectedExceptions(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	void failSends(ActiveFault fault) {
		fault.disturbAll();
		this.sendFailureRates.put(fault.victim.address(), fault.random.nextDouble(0.1, 1));
		fault.undo(() -> this.sendFailureRates.remove(fault.victim.address()));
	}

	void failBlockingTask(ActiveFault fault) {
		fault.disturb();
		this.failingExecutors.add(fault.victim.address());
		fault.undo(() -> this.failingExecutors.remove(fault.victim.address()));
	}

	void decorateTransports() {
		this.cluster.simulation.keepFailures(true);
		InternalSimulation.of(this.cluster.simulation)
			.decorateTransports((factory) -> (options) -> decorate(factory.bind(options)));
	}

	private Transport decorate(Transport transport) {
		InetSocketAddress address = transport.boundAddress();
		Executor executor = (task) -> transport.runtime().blockingExecutor().execute(() -> {
			if (!this.unreported.contains(address) && this.cluster.random.nextInt(10) == 0
					&& this.failingExecutors.remove(address)) {
				this.unreported.add(address);
				throwException();
			}
			task.run();
		});
		NodeRuntime runtime = proxy(NodeRuntime.class,
				(proxy, method, arguments) -> method.getName().equals("blockingExecutor") ? executor
						: method.invoke(transport.runtime(), arguments));
		return proxy(Transport.class, (proxy, method, arguments) -> {
			if (List.of("sendPacket", "sendFrame", "exchange").contains(method.getName())
					&& this.cluster.random.nextDouble() < this.sendFailureRates.getOrDefault(address, 0.0)) {
				throwException();
			}
			return method.getName().equals("runtime") ? runtime : method.invoke(transport, arguments);
		});
	}

	private void throwException() {
		this.thrownCount++;
		throw this.injected;
	}

	static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

	@Override
	public void started(MemberRun run) {
		run.cluster.memberlist().whenFailed((cause) -> {
			if (!this.unreported.remove(run.node.address())) {
				this.cluster.broken(run + " has stopped although none of its blocking tasks has failed: " + cause);
			}
			run.node.crash();
			run.node.start();
		});
	}

	@Override
	public void look() {
		this.cluster.simulation.takeFailures()
			.stream()
			.filter((failure) -> failure != this.injected)
			.forEach((failure) -> this.cluster.broken("unexpected " + failure));
	}

	@Override
	public @Nullable String missing() {
		if (!this.unreported.isEmpty()) {
			return this.unreported + " have lost a task, and have not reported that they have stopped";
		}
		if (this.thrownCount == 0 && !this.cluster.isCalm()) {
			return "no exception was thrown";
		}
		if (this.expectations.isEmpty()) {
			this.cluster.up().forEach(this::useEveryFeature);
		}
		this.expectations.values().removeIf(BooleanSupplier::getAsBoolean);
		return this.expectations.isEmpty() ? null : "missing " + this.expectations.keySet();
	}

	private void useEveryFeature(MemberRun run) {
		SentMessage event = this.cluster.ledger.send(run, MessageKind.EVENT, Long.BYTES);
		run.node.tag("checked", Long.toString(this.cluster.now()));
		for (MemberRun other : this.cluster.up()) {
			CompletableFuture<Boolean> call = this.cluster.calls.call(run.cluster, other.node.name,
					this.cluster.random);
			String pair = " from " + run + " to " + other;
			this.expectations.put("the call" + pair, () -> call.getNow(false));
			this.expectations.put("the event" + pair, () -> event.received.containsKey(other));
			this.expectations.put("the tag" + pair, () -> run.node.tags().equals(other.tags().get(run.node.name)));
		}
	}

	@Override
	public String toString() {
		return "Each member works completely";
	}

}
