package io.membership.spring.internal.handler;

import java.util.Map;
import java.util.function.Supplier;

import io.membership.cluster.Cluster;
import org.slf4j.MDC;

/**
 * Adds the local member to a handler's log lines, as the MDC entry
 * {@code membership.member}.
 *
 * @param cluster the local member
 */
public record HandlerLoggingScope(Cluster cluster) {

	static final String MEMBER_MDC_KEY = "membership.member";

	/** Runs a handler with the entry set. */
	public void run(Runnable handler) {
		call(() -> {
			handler.run();
			return true;
		});
	}

	public <T> T call(Supplier<T> handler) {
		Map<String, String> outer = MDC.getCopyOfContextMap();
		MDC.put(MEMBER_MDC_KEY, this.cluster.name());
		try {
			return handler.get();
		}
		finally {
			if (outer != null) {
				MDC.setContextMap(outer);
			}
			else {
				MDC.clear();
			}
		}
	}

}
