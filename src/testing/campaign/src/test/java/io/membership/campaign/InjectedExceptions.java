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

import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.Transport;
import io.membership.simulation.internal.InternalSimulation;
import org.jspecify.annotations.Nullable;

/**
 * Makes sends, connections and blocking tasks throw at random. A member that reports that
 * it has stopped is restarted, as by a liveness probe. After the faults, every member
 * must be able to publish, ask, change its tags and receive events.
 */
final class InjectedExceptions implements Checker {

	private final RuntimeException injected = new IllegalStateException("injected by the campaign");

	private final Swarm swarm;

	private final Map<InetSocketAddress, Double> sendFailureRates = new HashMap<>();

	private final Set<InetSocketAddress> failingExecutors = new HashSet<>();

	/** The members whose blocking task has thrown, and that have yet to report it. */
	private final Set<InetSocketAddress> unreported = new HashSet<>();

	private final Map<String, BooleanSupplier> expectations = new LinkedHashMap<>();

	private int thrownCount;

	InjectedExceptions(Swarm swarm) {
		this.swarm = swarm;
	}

	void failSends(Hit hit) {
		hit.disturbAll();
		this.sendFailureRates.put(hit.victim.address(), hit.random.nextDouble(0.1, 1));
		hit.undo(() -> this.sendFailureRates.remove(hit.victim.address()));
	}

	void failBlockingTask(Hit hit) {
		hit.disturb();
		this.failingExecutors.add(hit.victim.address());
		hit.undo(() -> this.failingExecutors.remove(hit.victim.address()));
	}

	void decorateTransports() {
		this.swarm.simulation.keepFailures(true);
		InternalSimulation.of(this.swarm.simulation)
			.decorateTransports((factory) -> (options) -> decorate(factory.bind(options)));
	}

	private Transport decorate(Transport transport) {
		InetSocketAddress address = transport.boundAddress();
		Executor executor = (task) -> transport.runtime().blockingExecutor().execute(() -> {
			if (!this.unreported.contains(address) && this.swarm.random.nextInt(10) == 0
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
					&& this.swarm.random.nextDouble() < this.sendFailureRates.getOrDefault(address, 0.0)) {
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
	public void started(Life life) {
		life.cluster.memberlist().whenFailed((cause) -> {
			if (!this.unreported.remove(life.node.address())) {
				this.swarm.broken(life + " has stopped although none of its blocking tasks has failed: " + cause);
			}
			life.node.crash();
			life.node.start();
		});
	}

	@Override
	public void look() {
		this.swarm.simulation.takeFailures()
			.stream()
			.filter((failure) -> failure != this.injected)
			.forEach((failure) -> this.swarm.broken("unexpected " + failure));
	}

	@Override
	public @Nullable String missing() {
		if (!this.unreported.isEmpty()) {
			return this.unreported + " have lost a task, and have not reported that they have stopped";
		}
		if (this.thrownCount == 0 && !this.swarm.isCalm()) {
			return "no exception was thrown";
		}
		if (this.expectations.isEmpty()) {
			this.swarm.up().forEach(this::useEveryFeature);
		}
		this.expectations.values().removeIf(BooleanSupplier::getAsBoolean);
		return this.expectations.isEmpty() ? null : "missing " + this.expectations.keySet();
	}

	private void useEveryFeature(Life life) {
		Sent event = this.swarm.ledger.send(life, Way.EVENT, Long.BYTES);
		life.node.tag("checked", Long.toString(this.swarm.now()));
		for (Life other : this.swarm.up()) {
			CompletableFuture<Boolean> call = this.swarm.calls.call(life.cluster, other.node.name, this.swarm.random);
			String pair = " from " + life + " to " + other;
			this.expectations.put("the call" + pair, () -> call.getNow(false));
			this.expectations.put("the event" + pair, () -> event.received.containsKey(other));
			this.expectations.put("the tag" + pair, () -> life.node.tags().equals(other.tags().get(life.node.name)));
		}
	}

	@Override
	public String toString() {
		return "Each member works completely";
	}

}
