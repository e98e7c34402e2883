package io.membership.console.overview;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.membership.Internal;
import io.membership.Subscription;
import io.membership.spring.LocalNode;
import io.membership.spring.LocalNodes;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Provides the overview of each of the application's clusters, and lets other members
 * find this console.
 */
@Internal
public final class Overviews
		implements ApplicationListener<ApplicationReadyEvent>, DisposableBean, AopInfrastructureBean {

	private final ApplicationContext context;

	private final Supplier<@Nullable PathMappedEndpoints> endpoints;

	private final Map<String, Source> sources = new HashMap<>();

	private final List<Subscription> subscriptions = new ArrayList<>();

	/**
	 * Starts recording the numbers of members.
	 * @param context the application's context
	 * @param nodes the local members
	 * @param endpoints supplies the paths of all endpoints
	 */
	public Overviews(ApplicationContext context, LocalNodes nodes, Supplier<@Nullable PathMappedEndpoints> endpoints) {
		this.context = context;
		this.endpoints = endpoints;
		for (LocalNode node : nodes.all()) {
			Source source = new Source(node, new MemberCounts(), node.cluster().map(AgreementCheck::new).orElse(null));
			this.sources.put(node.clusterName(), source);
			this.subscriptions.add(node.membership().subscribeToMembers((change, member) -> source.count()));
		}
	}

	/**
	 * Returns the overview of a cluster, without waiting for other members.
	 * @param cluster name of the cluster within the application
	 * @return the overview, or {@code null} if the cluster is unknown
	 */
	public @Nullable Overview get(String cluster) {
		Source source = this.sources.get(cluster);
		if (source == null) {
			return null;
		}
		source.count();
		AgreementCheck check = source.check();
		return new Overview(source.node().memberlist().config().label(), Instant.now().getEpochSecond(),
				source.counts().samples(), (check != null) ? check.read() : null);
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		PathMappedEndpoints paths = this.endpoints.get();
		String path = (paths != null) ? paths.getPath(EndpointId.of("clusterconsole")) : null;
		if (path != null) {
			String location = ConsoleLocation.of(this.context.getEnvironment(), path,
					this.context.containsBean("servletContext"));
			this.sources.values()
				.forEach((source) -> source.node().cluster().ifPresent((cluster) -> cluster.setConsole(location)));
		}
	}

	@Override
	public void destroy() {
		this.subscriptions.forEach(Subscription::close);
	}

	/**
	 * The parts of the overview that no other endpoint provides.
	 *
	 * @param name the cluster name; empty if none is configured
	 * @param now the member's clock, in seconds since the epoch
	 * @param counts the numbers of members during the last hour
	 * @param agreement the latest comparison of the member lists; {@code null} until one
	 * has ended, and with memberlist's protocol
	 */
	public record Overview(String name, long now, List<MemberCounts.Sample> counts,
			@Nullable Agreement agreement) implements OperationResponseBody {
	}

	private record Source(LocalNode node, MemberCounts counts, @Nullable AgreementCheck check) {

		synchronized void count() {
			LocalNode.Counts now = this.node.counts();
			this.counts.record(Instant.now(), now.present(), now.failed());
		}

	}

}
