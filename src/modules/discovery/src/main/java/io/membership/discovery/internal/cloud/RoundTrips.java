package io.membership.discovery.internal.cloud;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.membership.cluster.Cluster;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Estimates the round trips from this member to others, from the network coordinates of
 * the cluster.
 */
public final class RoundTrips implements AopInfrastructureBean {

	/** Differences below this are noise on a local network. */
	private static final Duration NEGLIGIBLE_DIFFERENCE = Duration.ofMillis(2);

	private final Cluster cluster;

	public RoundTrips(Cluster cluster) {
		this.cluster = cluster;
	}

	/** Returns an empty result until the coordinates of both members are known. */
	public Optional<Duration> estimateToMember(String member) {
		return this.cluster.roundTripTime(this.cluster.name(), member);
	}

	/**
	 * Keeps the instances with the shortest round trip and those that are nearly as
	 * close, because estimates are imprecise and calls should not all go to one instance.
	 * Instances without an estimate are dropped if any other has one.
	 */
	List<ServiceInstance> selectNearest(List<ServiceInstance> all) {
		List<Optional<Duration>> distances = all.stream().map(this::estimateToInstance).toList();
		Optional<Duration> shortest = distances.stream().flatMap(Optional::stream).min(Duration::compareTo);
		if (shortest.isEmpty()) {
			return all;
		}
		Duration half = shortest.get().dividedBy(2);
		Duration limit = shortest.get()
			.plus((half.compareTo(NEGLIGIBLE_DIFFERENCE) > 0) ? half : NEGLIGIBLE_DIFFERENCE);
		List<ServiceInstance> near = new ArrayList<>();
		for (int i = 0; i < all.size(); i++) {
			if (distances.get(i).filter((distance) -> distance.compareTo(limit) <= 0).isPresent()) {
				near.add(all.get(i));
			}
		}
		return near;
	}

	private Optional<Duration> estimateToInstance(ServiceInstance instance) {
		return (instance instanceof MembershipServiceInstance own) ? estimateToMember(own.member()) : Optional.empty();
	}

}
