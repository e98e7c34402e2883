package io.membership.workload;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.bus.RemoteEvent;
import io.membership.channel.Channels;
import io.membership.cluster.Cluster;
import io.membership.jobs.OnOwner;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.QueryException;
import io.membership.spring.internal.spi.LifecyclePhases;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * An application in two versions that uses the cluster continuously. It prints a
 * {@code RAN} line for work that must happen at most once, an {@code EXPECT} line for
 * work that must happen, and a {@code PROBLEM} line for a wrong result. It sleeps to
 * simulate work.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
@Import({ ShopApplication.Version1.class, ShopApplication.Version2.class, ShopApplication.Stock.class,
		ShopApplication.Billing.class, ShopApplication.LastWait.class, Ledger.class, Newcomer.class })
public class ShopApplication {

	/** Ends the name of an instance whose scheduler awaits termination. */
	static final String AWAITING = "-awaiting";

	/** Printed before the member's last, brief wait for tasks. */
	static final String LAST_WAIT = "LAST WAIT";

	static final Duration TIMEOUT = Duration.ofSeconds(20);

	private static final Map<String, String> READY = Map.of("ready", "true");

	/** A class from each artifact of the library that the application uses. */
	static final List<Class<?>> LIBRARY = List.of(ClusterMember.class, ClusterTemplate.class, Channels.class,
			RemoteEvent.class, OnOwner.class);

	public static void main(String[] arguments) {
		LIBRARY.forEach((type) -> print("LOADED", locationOf(type).toString()));
		SpringApplication.run(ShopApplication.class, arguments);
	}

	static Path locationOf(Class<?> type) {
		return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
	}

	static void print(String... words) {
		System.out.println(String.join(" ", words));
	}

	interface Order {

		String id();

	}

	record Order1(String id) implements Order {
	}

	record Order2(String id, boolean express) implements Order {
	}

	@RemoteEvent
	record Shipped(String id) {
	}

	@Profile("v1")
	static class Version1 extends Shop<Order1> {

		Version1() {
			super(Order1.class, Order1::new);
		}

		@OnQuery("forward")
		Order1 onForward(Order1 order) throws InterruptedException {
			return forward(order);
		}

		@OnQuery("confirm")
		Order1 onConfirm(Order1 order) {
			return confirm(order);
		}

		@OnUserEvent("ordered")
		void onOrdered(Order1 order) {
			ran("event", order.id());
		}

	}

	@Profile("v2")
	static class Version2 extends Shop<Order2> {

		Version2() {
			super(Order2.class, (id) -> new Order2(id, true));
		}

		@OnQuery("forward")
		Order2 onForward(Order2 order) throws InterruptedException {
			return forward(order);
		}

		@OnQuery("confirm")
		Order2 onConfirm(Order2 order) {
			return confirm(order);
		}

		@OnUserEvent("ordered")
		void onOrdered(Order2 order) {
			ran("event", order.id());
		}

	}

	abstract static class Shop<T extends Order> implements ApplicationRunner {

		private final CountDownLatch closing = new CountDownLatch(1);

		private final Class<T> type;

		private final Function<String, T> orders;

		@Autowired
		private ClusterTemplate cluster;

		@Autowired
		private ApplicationEventPublisher events;

		@Autowired
		private Stock stock;

		@Autowired
		private Cluster member;

		@Autowired
		private Newcomer newcomer;

		@Value("${membership.node-name}")
		private String name;

		@Value("${shop.peers}")
		private int peers;

		Shop(Class<T> type, Function<String, T> orders) {
			this.type = type;
			this.orders = orders;
		}

		@Override
		public void run(ApplicationArguments arguments) {
			if (this.cluster.members().size() <= this.peers) {
				print("PROBLEM the runner saw only", this.cluster.members().toString());
			}
			this.cluster.updateTags(READY);
		}

		/** Sends bursts of calls whose handlers call back. */
		@Scheduled(fixedDelay = 300)
		void call() {
			if (this.newcomer.isCreatingBeans()) {
				return;
			}
			ready().stream()
				.flatMap((member) -> Stream.generate(() -> call(member)).limit(20))
				.toList()
				.forEach(CompletableFuture::join);
		}

		private CompletableFuture<?> call(String member) {
			T order = newOrder();
			return this.cluster.ask(member, "forward")
				.payload(order)
				.timeout(TIMEOUT)
				.answerAsync(this.type)
				.thenAccept((answer) -> check(order, this.name, answer));
		}

		T forward(T order) throws InterruptedException {
			ran("call", order.id());
			Thread.sleep(20);
			String caller = order.id().substring(0, order.id().indexOf('/'));
			try {
				return this.cluster.ask(caller, "confirm").payload(order).timeout(TIMEOUT).answer(this.type);
			}
			catch (QueryException ex) {
				if (!caller.endsWith(AWAITING)) {
					throw ex;
				}
				// fails the caller's task, which is an error unless its member is
				// stopping
				return null;
			}
		}

		T confirm(T order) {
			ran("confirm", order.id());
			return this.orders.apply(order.id() + "@" + this.name);
		}

		@Scheduled(fixedDelay = 200)
		void query() {
			if (this.newcomer.isCreatingBeans()) {
				return;
			}
			T order = newOrder();
			List<String> before = ready();
			Map<String, T> answers = this.cluster.query("confirm")
				.tags(READY)
				.payload(order)
				.timeout(TIMEOUT)
				.answers(this.type);
			answers.forEach((member, answer) -> check(order, member, answer));
			ready().stream()
				.filter((member) -> before.contains(member) && !answers.containsKey(member))
				.forEach((member) -> print("PROBLEM no answer from", member));
		}

		@Scheduled(fixedDelay = 200)
		void publish() {
			if (this.newcomer.isCreatingBeans()) {
				return;
			}
			T order = newOrder();
			ready().forEach((member) -> print("EXPECT shipped", member, order.id()));
			this.events.publishEvent(new Shipped(order.id()));
			this.cluster.publish("ordered", order).join();
		}

		@EventListener
		void shipped(Shipped event) {
			ran("shipped", event.id());
		}

		/** Changes this member's row, and waits until no cache has the old value. */
		@Scheduled(fixedDelay = 200)
		synchronized void restock() throws IOException, InterruptedException {
			if (this.newcomer.isCreatingBeans()) {
				return;
			}
			long count = ThreadLocalRandom.current().nextBoolean() ? this.stock.add(this.name)
					: this.stock.addAndCache(this.name);
			for (String member : ready()) {
				Instant deadline = Instant.now().plus(TIMEOUT);
				while (this.cluster.ask(member, "stock")
					.payload(this.name)
					.timeout(TIMEOUT)
					.answer(Long.class) != count) {
					if (Instant.now().isAfter(deadline)) {
						print("PROBLEM stale cache on", member);
						break;
					}
					Thread.sleep(20);
				}
			}
		}

		@OnQuery("stock")
		long stock(String row) throws IOException {
			return this.stock.count(row);
		}

		/** Is still running when the shutdown begins. */
		@Scheduled(initialDelay = 0)
		void lastTask() throws IOException, InterruptedException {
			print("EXPECT last", this.name, "task");
			this.closing.await();
			Thread.sleep(4000);
			if (this.name.endsWith(AWAITING)) {
				while (this.member.memberlist().isRunning()) {
					Thread.sleep(20);
				}
				this.stock.add(this.name);
				ran("last", "task");
				return;
			}
			restock();
			publish();
			query();
			call();
			call(this.name).join();
			ran("last", "task");
		}

		@EventListener(ContextClosedEvent.class)
		void closing() {
			this.closing.countDown();
		}

		void ran(String kind, String id) {
			print("RAN", kind, this.name, id);
		}

		private T newOrder() {
			return this.orders.apply(this.name + "/" + UUID.randomUUID());
		}

		private List<String> ready() {
			return this.cluster.members(READY).stream().map(ClusterMember::name).toList();
		}

		private void check(T order, String member, T answer) {
			if (!answer.id().equals(order.id() + "@" + member)) {
				print("PROBLEM wrong answer", answer.id(), "to", order.id());
			}
		}

	}

	/** A shared database, in which a row is a file and its value is the file's size. */
	static class Stock {

		@Value("${shop.database}")
		private String database;

		@Cacheable("stock")
		public long count(String row) throws IOException {
			return Files.size(Path.of(this.database, row));
		}

		@Transactional
		@CachePut("stock")
		public long addAndCache(String row) throws IOException {
			return add(row);
		}

		@Transactional
		@CacheEvict("stock")
		public long add(String row) throws IOException {
			return Files.size(Files.write(Path.of(this.database, row), new byte[1], StandardOpenOption.CREATE,
					StandardOpenOption.APPEND));
		}

	}

	static class LastWait implements SmartLifecycle {

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
			print(LAST_WAIT);
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		/** Just above that of {@code PendingWorkLifecycle}. */
		@Override
		public int getPhase() {
			return LifecyclePhases.PENDING_WORK + 1;
		}

	}

	static class Billing {

		@OnOwner("billing")
		@Scheduled(cron = "*/2 * * * * *")
		public void bill() throws InterruptedException {
			print("RAN job", String.valueOf(Instant.now().getEpochSecond() / 2));
			Thread.sleep(1000);
		}

	}

}
