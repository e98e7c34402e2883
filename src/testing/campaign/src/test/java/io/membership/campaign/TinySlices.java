package io.membership.campaign;

import java.util.Iterator;
import java.util.function.Consumer;

import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.NodeRuntime;

/**
 * Merges states one entry at a time, so that messages and faults arrive between the
 * slices as they do in a large cluster.
 */
final class TinySlices {

	private static final long MAX_PAUSE_NANOS = 5_000_000;

	private TinySlices() {
	}

	@SuppressWarnings("unchecked")
	static Transport decorate(Transport transport) {
		NodeRuntime runtime = InjectedExceptions.proxy(NodeRuntime.class, (proxy, method, arguments) -> {
			if (!method.getName().equals("forEachInSlices")) {
				return method.invoke(transport.runtime(), arguments);
			}
			processNext(transport.runtime(), (Iterator<?>) arguments[0], (Consumer<Object>) arguments[1],
					(Runnable) arguments[2]);
			return null;
		});
		return InjectedExceptions.proxy(Transport.class, (proxy, method,
				arguments) -> method.getName().equals("runtime") ? runtime : method.invoke(transport, arguments));
	}

	private static void processNext(NodeRuntime runtime, Iterator<?> items, Consumer<Object> action, Runnable done) {
		if (items.hasNext()) {
			action.accept(items.next());
			runtime.schedule(runtime.random().nextLong(MAX_PAUSE_NANOS),
					() -> processNext(runtime, items, action, done));
		}
		else {
			done.run();
		}
	}

}
