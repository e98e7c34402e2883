package io.membership.spring.discovery.cloud;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import reactor.core.publisher.Flux;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/**
 * Keeps only the instances with the shortest estimated round trip and those that are
 * nearly as close, because estimates are imprecise and calls should not all go to one
 * instance. Instances without an estimate are dropped if any other has one.
 */
public final class NearestInstanceListSupplier extends DelegatingServiceInstanceListSupplier
		implements AopInfrastructureBean {

	/** Differences below this are noise on a local network. */
	private static final Duration NEGLIGIBLE = Duration.ofMillis(2);

	private final RoundTrips roundTrips;

	/**
	 * Creates the supplier.
	 * @param delegate supplies all instances to call
	 * @param roundTrips the estimates
	 */
	public NearestInstanceListSupplier(ServiceInstanceListSupplier delegate, RoundTrips roundTrips) {
		super(delegate);
		this.roundTrips = roundTrips;
	}

	@Override
	public Flux<List<ServiceInstance>> get() {
		return getDelegate().get().map(this::nearest);
	}

	@Override
	@SuppressWarnings("rawtypes") // Spring Cloud's
	public Flux<List<ServiceInstance>> get(Request request) {
		return getDelegate().get(request).map(this::nearest);
	}

	private List<ServiceInstance> nearest(List<ServiceInstance> all) {
		List<Optional<Duration>> distances = all.stream().map(this::distance).toList();
		Optional<Duration> shortest = distances.stream().flatMap(Optional::stream).min(Duration::compareTo);
		if (shortest.isEmpty()) {
			return all;
		}
		Duration half = shortest.get().dividedBy(2);
		Duration limit = shortest.get().plus((half.compareTo(NEGLIGIBLE) > 0) ? half : NEGLIGIBLE);
		List<ServiceInstance> near = new ArrayList<>();
		for (int i = 0; i < all.size(); i++) {
			if (distances.get(i).filter((distance) -> distance.compareTo(limit) <= 0).isPresent()) {
				near.add(all.get(i));
			}
		}
		return near;
	}

	private Optional<Duration> distance(ServiceInstance instance) {
		return (instance instanceof MembershipServiceInstance own) ? this.roundTrips.to(own.member())
				: Optional.empty();
	}

}
