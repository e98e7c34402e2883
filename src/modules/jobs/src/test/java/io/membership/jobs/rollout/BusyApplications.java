package io.membership.jobs.rollout;

import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.NodeRuntime;
import io.membership.simulation.NodeFaults;
import io.membership.simulation.Simulation;

/**
 * Delays a member's calls of application code, as a slow snapshot or merge does.
 * {@link NodeFaults#stickBlocking} would also stop the decoding of streams and the seed
 * provider, which amounts to a partition.
 */
final class BusyApplications {

	private final Map<InetSocketAddress, Duration> busyUntil = new HashMap<>();

	private final Simulation simulation;

	BusyApplications(Simulation simulation) {
		this.simulation = simulation;
	}

	void keepBusy(InetSocketAddress address, Duration length) {
		this.busyUntil.put(address, this.simulation.now().plus(length));
	}

	Transport decorate(Transport transport) {
		Executor blocking = transport.runtime().blockingExecutor();
		Executor delaying = (task) -> {
			Duration delay = this.busyUntil.getOrDefault(transport.boundAddress(), Duration.ZERO)
				.minus(this.simulation.now());
			if (delay.toNanos() > 0 && isCallOfApplication()) {
				this.simulation.after(delay, () -> blocking.execute(task));
			}
			else {
				blocking.execute(task);
			}
		};
		return override(Transport.class, transport, "runtime",
				override(NodeRuntime.class, transport.runtime(), "blockingExecutor", delaying));
	}

	private static boolean isCallOfApplication() {
		return StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE)
			.walk((frames) -> frames.limit(6)
				.map(StackFrame::getDeclaringClass)
				.anyMatch((caller) -> caller == Mailbox.class
						|| caller.getPackage() == DelegateDispatcher.class.getPackage()));
	}

	private static <T> T override(Class<T> type, T target, String getter, Object value) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, args) -> {
				try {
					return method.getName().equals(getter) ? value : method.invoke(target, args);
				}
				catch (InvocationTargetException ex) {
					throw ex.getCause();
				}
			}));
	}

}
