package io.membership.bus;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.membership.Subscription;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.Broadcast;
import io.membership.gossip.Memberlist;
import io.membership.gossip.UserDelegate;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import io.membership.testing.TestCertificates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The limits of a member with the memory budget of a 128 MB heap. Its peers have plenty
 * of memory, so advice helps only if it names a setting of the small member.
 */
@Tag("ci")
@ExtendWith(OutputCaptureExtension.class)
class SmallHeapTests {

	/** How each setting is raised when a warning names it. */
	private static final Map<String, String> RAISED = Map.of("limits.memory", "64MB", "gossip.max-broadcasts", "8192",
			"events.queue-capacity", "20000", "queries.stream-response-size-limit", "2MB");

	private static final String LARGE_CALLS = "membership.queries.stream-response-size-limit=19MB";

	private static final String NO_WAIT = "membership.wait-for-join=0s";

	private static final String MEMBERLIST = "membership.protocol=memberlist";

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.remote-events.packages=" + Text.class.getName());

	@TempDir
	private Path directory;

	private final List<String> security = new ArrayList<>();

	private final List<String> advice = new ArrayList<>();

	/** Replaced for each attempt, because a listener can outlast its application. */
	private AtomicInteger delivered;

	@ParameterizedTest(name = "{0}, {1}: {2} x {3} bytes")
	@CsvSource(textBlock = """
			# way,             security, count, bytes,   larger count, larger bytes, what binds
			REQUEST,           key,      1,     6400000, 1,            6800000,      limits.memory
			RECEIVED_ANSWERS,  key,      1,     6400000, 1,            6800000,      limits.memory
			ANSWER_BY_DEFAULT, none,     1,     1048576, 1,            1048577,      queries.stream-response-size-limit
			WAITING_EVENTS,    none,     16384, 470,     16385,        470,          events.queue-capacity
			MESSAGE,           tls,      1,     6400000, 1,            6600000,      limits.memory
			PACKET,            key,      1,     64000,   1,            65000,        the call fails
			USER_EVENT,        key,      1,     470,     1,            513,          the call fails
			REMOTE_EVENT,      key,      1,     1048000, 1,            1049000,      the call fails
			BROADCASTS,        key,      4096,  8,       4097,         8,            gossip.max-broadcasts
			DENSE_STATE,       none,     1,     6400000, 1,            6600000,      limits.memory
			SPARSE_CHANNEL,    none,     1,     6400000, 1,            6600000,      limits.memory
			""")
	void dataWithinALimitArrivesAndMoreArrivesAfterFollowingTheWarning(Way way, String security, int count, int bytes,
			int largerCount, int largerBytes, String setting, CapturedOutput output) {
		secureWith(security);
		assertDelivered(way, count, bytes, output);
		if (!RAISED.containsKey(setting)) {
			assertThatThrownBy(() -> send(way, largerCount, largerBytes)).hasStackTraceContaining(" bytes");
			return;
		}
		int start = output.length();
		if (way == Way.DENSE_STATE || way == Way.SPARSE_STATE || way == Way.OWN_STATE) {
			// Otherwise, the startup fails after a minute, as RollingRestartTests shows
			this.advice.add(NO_WAIT);
		}
		send(way, largerCount, largerBytes);
		eventually(() -> assertThat(limitWarnings(output, start))
			.anyMatch((line) -> line.contains("raise membership." + setting)));
		assertThat(limitWarnings(output, start)).noneMatch((line) -> line.contains("sends more than"));
		this.applications.closeAll();
		this.advice.clear();
		this.advice.add("membership." + setting + "=" + RAISED.get(setting));
		assertDelivered(way, largerCount, largerBytes, output);
	}

	@Tag("slow")
	@ParameterizedTest(name = "{0}, {1}: {2} x {3} bytes")
	@CsvSource(textBlock = """
			# way,             security, count, bytes,   larger count, larger bytes, what binds
			REQUEST,           none,     1,     6400000, 1,            6800000,      limits.memory
			REQUEST,           tls,      1,     6400000, 1,            6800000,      limits.memory
			REQUEST,           none,     16,    400000,  1,            6800000,      limits.memory
			REQUEST,           key,      16,    400000,  1,            6800000,      limits.memory
			WAITING_REQUESTS,  none,     8,     1000000, 9,            1000000,      limits.memory
			RECEIVED_ANSWERS,  none,     6,     1048576, 7,            1048576,      limits.memory
			SENT_ANSWER,       key,      1,     6400000, 1,            6600000,      limits.memory
			GOSSIPED_QUERIES,  none,     120,   900,     150,          900,          limits.memory
			MESSAGE,           none,     1,     6400000, 1,            6600000,      limits.memory
			MESSAGE,           key,      1,     6400000, 1,            6600000,      limits.memory
			BROADCASTS,        none,     4096,  8,       4097,         8,            gossip.max-broadcasts
			DENSE_STATE,       key,      1,     6400000, 1,            6600000,      limits.memory
			DENSE_STATE,       tls,      1,     6400000, 1,            6600000,      limits.memory
			SPARSE_STATE,      none,     1,     6400000, 1,            6600000,      limits.memory
			SPARSE_STATE,      key,      1,     6400000, 1,            6600000,      limits.memory
			OWN_STATE,         key,      1,     6400000, 1,            6600000,      limits.memory
			DENSE_CHANNEL,     key,      1,     6400000, 1,            6600000,      limits.memory
			SPARSE_CHANNEL,    tls,      1,     6400000, 1,            6600000,      limits.memory
			CHANNEL_CHANGE,    key,      1,     1048000, 1,            6600000,      limits.memory
			""")
	void theSameHoldsForOtherWaysAndKindsOfSecurity(Way way, String security, int count, int bytes, int largerCount,
			int largerBytes, String setting, CapturedOutput output) {
		dataWithinALimitArrivesAndMoreArrivesAfterFollowingTheWarning(way, security, count, bytes, largerCount,
				largerBytes, setting, output);
	}

	private void assertDelivered(Way way, int count, int bytes, CapturedOutput output) {
		int start = output.length();
		send(way, count, bytes);
		eventually(() -> assertThat(this.delivered.get() >= count || !limitWarnings(output, start).isEmpty()).isTrue());
		assertThat(limitWarnings(output, start)).isEmpty();
		assertThat(this.delivered).hasValue(count);
		this.applications.closeAll();
	}

	private static List<String> limitWarnings(CapturedOutput output, int start) {
		return output.getAll()
			.substring(start)
			.lines()
			.filter((line) -> line.matches(".*WARN.*([Rr]aise |dropped|rejected).*"))
			.toList();
	}

	private void secureWith(String security) {
		if (security.equals("key")) {
			this.security.add("membership.encryption.keys=" + Base64.getEncoder().encodeToString(new byte[32]));
		}
		else if (security.equals("tls")) {
			String files = TestCertificates.MEMBER.writeTo(this.directory).toUri().toString();
			String bundle = "spring.ssl.bundle.pem.gossip.";
			this.security
				.addAll(List.of("membership.ssl.bundle=gossip", bundle + "keystore.certificate=" + files + "cert.pem",
						bundle + "keystore.private-key=" + files + "key.pem",
						bundle + "truststore.certificate=" + files + "ca.pem"));
		}
	}

	private void send(Way way, int count, int bytes) {
		this.delivered = new AtomicInteger();
		byte[] data = new byte[bytes];
		if (way != Way.SPARSE_STATE && way != Way.SPARSE_CHANNEL) {
			new Random(1).nextBytes(data);
		}
		switch (way) {
			case REQUEST, WAITING_REQUESTS -> sendRequests(count, data, way == Way.WAITING_REQUESTS);
			case RECEIVED_ANSWERS -> queryAll(small(LARGE_CALLS), Stream.generate(this::large).limit(count), data);
			case SENT_ANSWER -> queryAll(large(), Stream.of(small(LARGE_CALLS)), data);
			case ANSWER_BY_DEFAULT -> queryAll(small(), Stream.of(large()), data);
			case GOSSIPED_QUERIES -> gossipQueries(count, data);
			case WAITING_EVENTS -> publishEvents(count, data);
			case MESSAGE -> {
				Memberlist receiver = withDelegate(new byte[0], true).getBean(Memberlist.class);
				withDelegate(new byte[0], false).getBean(Memberlist.class).sendReliable(receiver.localMember(), data);
			}
			case PACKET -> {
				Memberlist receiver = withDelegate(new byte[0], true).getBean(Memberlist.class);
				withDelegate(new byte[0], false).getBean(Memberlist.class)
					.sendBestEffort(receiver.localMember(), data)
					.join();
			}
			case USER_EVENT -> {
				countDeliveries(InternalCluster.of(small()), SerfEvent.User.class).resume();
				small().publish("e", data, false).join();
			}
			case REMOTE_EVENT -> publishRemoteEvent(bytes);
			case BROADCASTS -> broadcast(count, bytes);
			case DENSE_STATE, SPARSE_STATE, OWN_STATE -> {
				withDelegate(data, way == Way.OWN_STATE);
				withDelegate(new byte[0], way != Way.OWN_STATE);
			}
			case DENSE_CHANNEL, SPARSE_CHANNEL -> {
				Cluster seed = large();
				open(seed, data);
				Cluster joiner = small();
				awaitChannels(joiner, seed);
				open(joiner, new byte[0]);
			}
			case CHANNEL_CHANGE -> sendChange(data);
		}
	}

	private void sendRequests(int count, byte[] data, boolean waiting) {
		InternalCluster receiver = InternalCluster.of(small(LARGE_CALLS));
		Cluster sender = large();
		Subscription handler = countDeliveries(receiver, SerfEvent.Query.class);
		if (!waiting) {
			handler.resume();
		}
		for (int i = 1; i <= count; i++) {
			sender.query(request(data).toNodes(List.of(receiver.name())), new QueryListener() {
			});
			int sent = i;
			eventually(() -> assertThat(!waiting || receiver.metrics().count(ClusterMetrics.Counter.QUERIES) == sent)
				.isTrue());
		}
		handler.resume();
	}

	/**
	 * Lets one member answer at a time, so that the answers add up only at the caller.
	 */
	private void queryAll(Cluster caller, Stream<Cluster> responders, byte[] answer) {
		List<Subscription> handlers = responders
			.map((responder) -> InternalCluster.of(responder)
				.subscribePaused("that answers", (event) -> ((SerfEvent.Query) event).query().respond(answer),
						Set.of(SerfEvent.Query.class)))
			.toList();
		eventually(() -> assertThat(caller.members()).hasSize(handlers.size() + 1));
		AtomicInteger answers = this.delivered;
		caller.query(request(new byte[0]), new QueryListener() {

			@Override
			public void answered(QueryAnswer received) {
				handlers.stream().skip(answers.incrementAndGet()).findFirst().ifPresent(Subscription::resume);
			}

		});
		handlers.get(0).resume();
	}

	/**
	 * Queues the queries before the receiver exists, so that only gossip carries them.
	 */
	private void gossipQueries(int count, byte[] data) {
		Cluster sender = small("membership.gossip.interval=5ms");
		for (int i = 0; i < count; i++) {
			result(sender.query(request(data), new QueryListener() {
			}).sent(), "the query");
		}
		InternalCluster receiver = InternalCluster.of(start(false, "membership.join=").getBean(Cluster.class));
		countDeliveries(receiver, SerfEvent.Query.class).resume();
		receiver.join(List.of("127.0.0.1:" + sender.memberlist().localMember().address().getPort()), false);
	}

	private void publishEvents(int count, byte[] data) {
		InternalCluster member = InternalCluster.of(small());
		AtomicInteger events = this.delivered;
		Subscription listener = member.subscribeSlowListener("of the test", (event) -> events.incrementAndGet(),
				SerfEvent.User.class::isInstance);
		for (int i = 0; i < count; i++) {
			// Polling for each of so many results would take minutes.
			member.publish("e", data, false).orTimeout(Eventually.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
		}
		listener.resume();
	}

	/** Queues the broadcasts before the receiver exists, so that none leaves early. */
	private void broadcast(int count, int bytes) {
		Memberlist sender = start(true, MEMBERLIST, "membership.gossip.interval=5ms").getBean(Memberlist.class);
		for (int i = 0; i < count; i++) {
			sender.broadcast(Broadcast.unique(ByteBuffer.allocate(bytes).putInt(i).array()));
		}
		// Let the event loop log a drop first. Spring Boot discards log lines while the
		// next application sets up its logging.
		result(sender.updateMetadata(new byte[0]), "the event loop");
		withDelegate(new byte[0], false);
	}

	private void publishRemoteEvent(int length) {
		AtomicInteger count = this.delivered;
		ConfigurableApplicationContext receiver = start(true);
		receiver.addApplicationListener(
				ApplicationListener.forPayload((payload) -> count.addAndGet((payload instanceof Text) ? 1 : 0)));
		ApplicationContext sender = start(true);
		awaitChannels(sender.getBean(Cluster.class), receiver.getBean(Cluster.class));
		sender.publishEvent(new Text("x".repeat(length)));
	}

	private void sendChange(byte[] change) {
		Cluster sender = large();
		Cluster receiver = small();
		Blob state = new Blob(new byte[0], new AtomicInteger());
		StateChannel channel = Channels.of(sender).open(StateChannelConfig.of("blob"), state);
		awaitChannels(receiver, sender);
		result(open(receiver, new byte[0]).catchUp(Eventually.TIMEOUT), "the catch-up");
		state.merge(change);
		channel.broadcast(change);
	}

	private Subscription countDeliveries(InternalCluster member, Class<? extends SerfEvent> type) {
		AtomicInteger count = this.delivered;
		return member.subscribePaused("of the test", (event) -> count.incrementAndGet(), Set.of(type));
	}

	private static QueryRequest request(byte[] payload) {
		return QueryRequest.of("q", payload).withTimeout(Eventually.TIMEOUT);
	}

	private StateChannel open(Cluster member, byte[] state) {
		return Channels.of(member).open(StateChannelConfig.of("blob"), new Blob(state, this.delivered));
	}

	private static void awaitChannels(Cluster observer, Cluster member) {
		eventually(() -> assertThat(observer.member(member.name()))
			.hasValueSatisfying((seen) -> assertThat(MemberDetails.of(seen).supportsChannels()).isTrue()));
	}

	private Cluster small(String... properties) {
		return start(true, properties).getBean(Cluster.class);
	}

	private Cluster large() {
		return start(false, LARGE_CALLS).getBean(Cluster.class);
	}

	private ApplicationContext withDelegate(byte[] state, boolean small) {
		Delegate delegate = new Delegate(state, this.delivered, ConcurrentHashMap.newKeySet());
		return start(this.applications
			.withInitializer((context) -> context.registerBean(UserDelegate.class, () -> delegate)), small, MEMBERLIST);
	}

	private ConfigurableApplicationContext start(boolean small, String... properties) {
		return start(this.applications, small, properties);
	}

	private ConfigurableApplicationContext start(TestApplications applications, boolean small, String... properties) {
		return applications.withProperties(this.security.toArray(String[]::new))
			.withProperties("membership.limits.memory=" + (small ? "31MB" : "256MB"))
			.withProperties(this.advice.stream().filter((each) -> small || each.equals(NO_WAIT)).toArray(String[]::new))
			.withProperties("membership.leave.timeout=100ms", "membership.transport.tcp-timeout=1m")
			.start("m" + applications.running().size(), properties);
	}

	enum Way {

		REQUEST, WAITING_REQUESTS, RECEIVED_ANSWERS, SENT_ANSWER, ANSWER_BY_DEFAULT, GOSSIPED_QUERIES, WAITING_EVENTS,
		MESSAGE, PACKET, USER_EVENT, REMOTE_EVENT, BROADCASTS, DENSE_STATE, SPARSE_STATE, OWN_STATE, DENSE_CHANNEL,
		SPARSE_CHANNEL, CHANNEL_CHANGE

	}

	@RemoteEvent
	record Text(String value) {

	}

	/** Counts distinct messages and states. */
	private record Delegate(byte[] state, AtomicInteger delivered, Set<ByteBuffer> seen) implements UserDelegate {

		@Override
		public void message(byte[] message) {
			if (this.seen.add(ByteBuffer.wrap(message))) {
				this.delivered.incrementAndGet();
			}
		}

		@Override
		public byte[] localState(boolean join) {
			return join ? this.state : new byte[0];
		}

		@Override
		public void mergeRemoteState(byte[] state, boolean join) {
			message(state);
		}

	}

	/** A state in which the longest value wins. */
	private static final class Blob implements ReplicatedState {

		private final AtomicInteger delivered;

		private volatile byte[] value;

		Blob(byte[] value, AtomicInteger delivered) {
			this.value = value;
			this.delivered = delivered;
		}

		@Override
		public void merge(byte[] change) {
			if (change.length > this.value.length) {
				this.value = change;
				this.delivered.incrementAndGet();
			}
		}

		@Override
		public byte[] snapshot() {
			return this.value;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
