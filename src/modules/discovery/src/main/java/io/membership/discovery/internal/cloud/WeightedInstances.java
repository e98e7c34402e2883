package io.membership.discovery.internal.cloud;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;

import org.springframework.cloud.client.ServiceInstance;

/**
 * A list that repeats each instance in proportion to its weight, so that round-robin and
 * random load balancers honor the weights. The repetitions are interleaved and computed
 * on access, so the cost does not depend on the weights.
 */
final class WeightedInstances extends AbstractList<ServiceInstance> implements RandomAccess {

	/** Larger totals are scaled down, for load balancers that iterate over the list. */
	private static final int MAX_TOTAL_WEIGHT = 1 << 20;

	/** A stride of this fraction of the size spreads consecutive indexes most evenly. */
	private static final double GOLDEN_RATIO = 0.6180339887;

	private final List<ServiceInstance> instances;

	/** For each instance, the sum of the weights up to and including its own. */
	private final int[] cumulativeWeights;

	private final int size;

	private final long stride;

	private WeightedInstances(List<ServiceInstance> instances) {
		this.instances = instances;
		this.cumulativeWeights = instances.stream().mapToInt(WeightedInstances::weightOf).toArray();
		long total = Arrays.stream(this.cumulativeWeights).asLongStream().sum();
		int divisor = Math.max(Arrays.stream(this.cumulativeWeights).reduce(0, WeightedInstances::gcd),
				(int) (total / MAX_TOTAL_WEIGHT));
		int sum = 0;
		for (int i = 0; i < this.cumulativeWeights.length; i++) {
			sum += Math.max(1, this.cumulativeWeights[i] / divisor);
			this.cumulativeWeights[i] = sum;
		}
		this.size = sum;
		int step = (int) (sum * GOLDEN_RATIO);
		while (gcd(step, sum) != 1) {
			step++;
		}
		this.stride = step;
	}

	/**
	 * Applies the weights, unless they are all equal or another supplier has already
	 * repeated instances.
	 */
	static List<ServiceInstance> of(List<ServiceInstance> instances) {
		int first = instances.isEmpty() ? 0 : weightOf(instances.get(0));
		for (ServiceInstance instance : instances) {
			if (weightOf(instance) != first) {
				return hasRepetitions(instances) ? instances : new WeightedInstances(instances);
			}
		}
		return instances;
	}

	private static boolean hasRepetitions(List<ServiceInstance> instances) {
		Set<ServiceInstance> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		return !instances.stream().allMatch(seen::add);
	}

	/** Ignores the weights of other registries, which have their own conventions. */
	private static int weightOf(ServiceInstance instance) {
		return (instance instanceof MembershipServiceInstance own) ? own.weight() : 1;
	}

	private static int gcd(int a, int b) {
		return (b != 0) ? gcd(b, a % b) : a;
	}

	@Override
	public ServiceInstance get(int index) {
		int position = (int) (Objects.checkIndex(index, this.size) * this.stride % this.size);
		int found = Arrays.binarySearch(this.cumulativeWeights, position + 1);
		return this.instances.get((found >= 0) ? found : -found - 1);
	}

	@Override
	public int size() {
		return this.size;
	}

}
