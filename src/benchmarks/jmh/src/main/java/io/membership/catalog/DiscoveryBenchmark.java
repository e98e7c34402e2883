package io.membership.catalog;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.membership.ClusterMember;
import io.membership.benchmarks.micro.Case;
import io.membership.discovery.internal.cloud.MembershipDiscoveryClient;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import org.springframework.cloud.client.ServiceInstance;

/** What applications call, in clusters whose members have ten services each. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 1, jvmArgsAppend = "-Xmx512m")
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class DiscoveryBenchmark {

	/** Number of changes for each hand-off to the event loop. */
	private static final int BATCH = 100;

	/** Looks up a service that runs on every member. */
	@Benchmark
	@Case(suite = "discovery", name = "get_instances")
	public List<ServiceInstance> getInstances(Member member) {
		return member.client.getInstances(LargeCatalog.EVERYWHERE);
	}

	/** The same while another service changes about a thousand times a second. */
	@Benchmark
	@Case(suite = "discovery", name = "get_instances_during_changes")
	public List<ServiceInstance> getInstancesDuringChanges(Member member, Changes changes) {
		return member.client.getInstances(LargeCatalog.EVERYWHERE);
	}

	/** Applies a change to a service with ten instances, and looks it up. */
	@Benchmark
	@OperationsPerInvocation(BATCH)
	@Case(suite = "discovery", name = "change_small_service")
	public void changeSmallService(Member member) {
		member.changeAndLookUp(LargeCatalog.SMALL);
	}

	/** Applies a change to a service that runs on every member, and looks it up. */
	@Benchmark
	@OperationsPerInvocation(BATCH)
	@Case(suite = "discovery", name = "change_large_service")
	public void changeLargeService(Member member) {
		member.changeAndLookUp(LargeCatalog.EVERYWHERE);
	}

	/** Finds the owner of a key. */
	@Benchmark
	@Case(suite = "discovery", name = "owner")
	public Optional<ClusterMember> owner(Member member) {
		return member.cluster.owners().owner("customer-4711");
	}

	/** A member of a cluster. */
	@State(Scope.Benchmark)
	@SuppressWarnings("NullAway.Init")
	public static class Member {

		@Param({ "100", "1000", "5000" })
		int members;

		LargeCatalog cluster;

		MembershipDiscoveryClient client;

		@Setup
		public void start() throws IOException, InterruptedException {
			this.cluster = new LargeCatalog(this.members);
			this.client = new MembershipDiscoveryClient(this.cluster.catalog(), 0, Map.of());
		}

		void changeAndLookUp(String service) {
			this.cluster.onLoop(() -> {
				for (int i = 0; i < BATCH; i++) {
					this.cluster.change(service);
					this.client.getInstances(service);
				}
			});
		}

		@TearDown
		public void stop() {
			this.cluster.close();
		}

	}

	/** Changes a service in the background. */
	@State(Scope.Benchmark)
	public static class Changes {

		@Setup
		public void start(Member member) {
			member.cluster.keepChanging("service-1");
		}

	}

}
