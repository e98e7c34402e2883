package io.membership.spring.internal.web;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import io.membership.gossip.Memberlist;
import io.membership.spring.internal.spi.EndpointPath;

import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.core.Ordered;
import org.springframework.web.util.UriUtils;

/**
 * The response headers that name the member and its run. Filters add them, because an
 * operation cannot set headers.
 */
public final class MemberHeaders {

	/** After Spring Security's filters, and before those of the console. */
	static final int FILTER_ORDER = Ordered.LOWEST_PRECEDENCE - 1;

	private final Supplier<Memberlist> member;

	private final List<EndpointPath> paths;

	/**
	 * Takes suppliers, because a web server creates its filters before the other beans.
	 */
	public MemberHeaders(Supplier<Memberlist> member, Supplier<PathMappedEndpoints> endpoints) {
		this.member = member;
		this.paths = TargetMemberAdvisor.ENDPOINTS.stream().map((id) -> new EndpointPath("", id, endpoints)).toList();
	}

	/** Returns whether a path belongs to one of the cluster's endpoints. */
	boolean applyTo(String path) {
		return this.paths.stream().anyMatch((endpoint) -> endpoint.pathWithinEndpoint(path) != null);
	}

	void forEach(BiConsumer<String, String> header) {
		Memberlist local = this.member.get();
		header.accept("Membership-Member", UriUtils.encode(local.config().name(), StandardCharsets.UTF_8));
		try {
			header.accept("Membership-Run", Long.toString(local.runId()));
		}
		catch (IllegalStateException ignored) {
			// A member that has never been started has no run.
		}
	}

	/**
	 * Adds the headers that depend on the status. A Kubernetes Service balances
	 * connections, so a repeated request reaches another member only on a new connection.
	 */
	static void forStatus(int status, BiConsumer<String, String> header) {
		if (status == TargetMemberAdvisor.MISDIRECTED) {
			header.accept("Connection", "close");
		}
	}

}
