package io.membership.spring.event.internal;

import java.util.Map;
import java.util.function.Supplier;

import io.membership.cluster.Cluster;
import io.membership.spring.lifecycle.ClusterScope;
import org.slf4j.MDC;

/**
 * Adds the cluster and member to a handler's log lines, through the MDC entries
 * {@value ClusterScope#KEY} and {@value #MEMBER}.
 *
 * @param cluster name of the cluster within the application
 * @param member name of the local member
 */
record HandlerScope(String cluster, Supplier<String> member) {

	/** Key of the member's name in the logging context. */
	static final String MEMBER = "member";

	static HandlerScope of(String clusterName, Cluster cluster) {
		return new HandlerScope(clusterName, () -> cluster.config().memberlist().name());
	}

	void run(Runnable handler) {
		Map<String, String> outer = MDC.getCopyOfContextMap();
		MDC.put(ClusterScope.KEY, this.cluster);
		MDC.put(MEMBER, this.member.get());
		try {
			handler.run();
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
