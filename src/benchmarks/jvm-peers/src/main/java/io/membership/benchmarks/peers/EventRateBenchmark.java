package io.membership.benchmarks.peers;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.benchmarks.Measurement;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Publishes user events of 450 bytes at a fixed rate on loopback sockets, and measures
 * how many reach each member and how late the slowest one is. Runs each cluster size
 * twice: with members of this library alone, and with a Serf agent as one of them.
 */
public final class EventRateBenchmark {

	private static final int PAYLOAD_BYTES = 450;

	private static final int SECONDS = 8;

	private static final Pattern AGENT_LOG = Pattern.compile("user-event: (\\d+)");

	private final List<Cluster> members = new ArrayList<>();

	private final LongAccumulator slowest = new LongAccumulator(Math::max, 0);

	/** The time at which each event was due. Its name is its index. */
	private final AtomicLongArray due;

	private final CountDownLatch missing;

	private final int size;

	private EventRateBenchmark(int size, int rate) {
		this.size = size;
		this.due = new AtomicLongArray(rate * SECONDS);
		this.missing = new CountDownLatch(size * rate * SECONDS);
	}

	/**
	 * Runs the benchmark.
	 * @param args the number of unmeasured rounds, the number of measured rounds, and the
	 * events per second
	 * @throws Exception if a member does not start
	 */
	public static void main(String[] args) throws Exception {
		// another peer brings native epoll, which the starter does not include
		System.setProperty("io.netty.transport.noNative", "true");
		PrintStream records = System.out;
		System.setOut(System.err);
		LoggingSystem.get(EventRateBenchmark.class.getClassLoader()).setLogLevel(null, LogLevel.WARN);
		int rate = Integer.parseInt(args[2]);
		for (int round = 1 - Integer.parseInt(args[0]); round <= Integer.parseInt(args[1]); round++) {
			for (int size : List.of(2, 3, 10)) {
				for (boolean agent : List.of(false, true)) {
					EventRateBenchmark run = new EventRateBenchmark(size, rate);
					run.run(agent);
					String impl = Measurement.IMPL + (agent ? "-with-serf" : "");
					if (round > 0) {
						records.println(new Measurement(impl, "events", rate + "/s", "", size, round, "slowest_ms",
								run.slowest.get() / 1e6, "ms")
							.toLine());
						records.println(new Measurement(impl, "events", rate + "/s", "", size, round, "missing",
								(double) run.missing.getCount(), "events")
							.toLine());
					}
				}
			}
		}
	}

	private void run(boolean withAgent) throws IOException, InterruptedException {
		for (int index = 0; index < this.size - (withAgent ? 1 : 0); index++) {
			startMember(index);
		}
		Process agent = withAgent ? startAgent() : null;
		try {
			TimeUnit.SECONDS.sleep(2);
			publish();
			this.missing.await(5, TimeUnit.SECONDS);
		}
		finally {
			this.members.forEach(Cluster::close);
			if (agent != null) {
				agent.toHandle().destroyForcibly();
				agent.waitFor();
			}
		}
	}

	private void publish() throws InterruptedException {
		Random random = new Random(1);
		byte[] payload = new byte[PAYLOAD_BYTES];
		long start = System.nanoTime();
		for (int index = 0; index < this.due.length(); index++) {
			this.due.set(index, start + TimeUnit.SECONDS.toNanos(SECONDS) * index / this.due.length());
			TimeUnit.NANOSECONDS.sleep(this.due.get(index) - System.nanoTime());
			random.nextBytes(payload);
			this.members.get(0).publish(Integer.toString(index), payload, false);
		}
	}

	private void arrived(String name) {
		this.slowest.accumulate(System.nanoTime() - this.due.get(Integer.parseInt(name)));
		this.missing.countDown();
	}

	private void startMember(int index) throws IOException {
		MemberlistConfig config = MemberlistConfig.lan("member-" + index)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress())
				.withBindPort(TcpPeer.port(index)));
		Cluster member = InternalCluster.create(ClusterConfig.of(config), NettyTransportFactory.shared());
		this.members.add(member);
		member.subscribe((event) -> {
			if (event instanceof SerfEvent.User user) {
				arrived(user.name());
			}
		});
		member.start();
		if (index > 0) {
			member.join(List.of(address(0)), true).join();
		}
	}

	private Process startAgent() throws IOException {
		Process agent = new ProcessBuilder("serf", "agent", "-node=agent", "-bind=" + address(this.size),
				"-rpc-addr=" + address(this.size + 1), "-join=" + address(0))
			.redirectErrorStream(true)
			.start();
		new Thread(() -> agent.inputReader()
			.lines()
			.map(AGENT_LOG::matcher)
			.filter(Matcher::find)
			.forEach((line) -> arrived(line.group(1)))).start();
		return agent;
	}

	private static String address(int index) {
		return TcpPeer.address(TcpPeer.port(index));
	}

}
