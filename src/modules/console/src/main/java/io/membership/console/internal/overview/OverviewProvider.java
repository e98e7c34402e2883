package io.membership.console.internal.overview;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

import io.membership.Subscription;
import io.membership.spring.internal.spi.LocalNode;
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
 * Provides the overview of the cluster, and lets other members find this console.
 */
public final class OverviewProvider
		implements ApplicationListener<ApplicationReadyEvent>, DisposableBean, AopInfrastructureBean {

	private final ApplicationContext context;

	private final Supplier<@Nullable PathMappedEndpoints> endpoints;

	private final LocalNode node;

	private final MemberCountHistory memberCountHistory = new MemberCountHistory();

	private final @Nullable AgreementCheck agreementCheck;

	private final Subscription subscription;

	/** Starts recording the member counts. */
	public OverviewProvider(ApplicationContext context, LocalNode node,
			Supplier<@Nullable PathMappedEndpoints> endpoints) {
		this.context = context;
		this.endpoints = endpoints;
		this.node = node;
		this.agreementCheck = node.cluster().map(AgreementCheck::new).orElse(null);
		this.subscription = node.membership().subscribeToMembers((change, member) -> recordMemberCounts());
	}

	/** Returns the overview without waiting for other members. */
	public Overview get() {
		recordMemberCounts();
		return new Overview(Instant.now().getEpochSecond(), this.memberCountHistory.samples(),
				(this.agreementCheck != null) ? this.agreementCheck.getLatestAndRefresh() : null);
	}

	/**
	 * Reads only counters. This runs for each member event, so going through the member
	 * list would be too expensive in a large cluster.
	 */
	private synchronized void recordMemberCounts() {
		LocalNode.Counts now = this.node.memberCounts();
		this.memberCountHistory.recordSample(Instant.now(), now.present(), now.failed());
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		PathMappedEndpoints paths = this.endpoints.get();
		String path = (paths != null) ? paths.getPath(EndpointId.of("clusterconsole")) : null;
		if (path != null) {
			String location = ConsoleLocation.of(this.context.getEnvironment(), path,
					this.context.containsBean("servletContext"));
			this.node.cluster().ifPresent((cluster) -> cluster.setConsoleLocation(location));
		}
	}

	@Override
	public void destroy() {
		this.subscription.close();
	}

	/**
	 * The parts of the overview that no other endpoint provides.
	 *
	 * @param now the member's clock, in seconds since the epoch
	 * @param counts the numbers of members during the last hour
	 * @param agreement the latest comparison of the member lists; {@code null} if there
	 * is no recent one, and with memberlist's protocol
	 */
	public record Overview(long now, List<MemberCountHistory.Sample> counts,
			@Nullable Agreement agreement) implements OperationResponseBody {
	}

}
