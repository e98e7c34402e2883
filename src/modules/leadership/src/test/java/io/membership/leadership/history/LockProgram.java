package io.membership.leadership.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import io.membership.leadership.integration.VoterLockRegistry;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * Adds two leader initiators to a {@link LeaderProgram}, one on the voters and one on a
 * database, both with default settings. Runs the commands that a test writes to a file.
 */
@Configuration(proxyBeanMethods = false)
class LockProgram {

	static final String VOTERS = "voters";

	static final String JDBC = "jdbc";

	private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

	@Bean
	HikariDataSource dataSource(@Value("${test.directory}/url") String url) throws IOException {
		HikariDataSource source = new HikariDataSource();
		source.setJdbcUrl(Files.readString(Path.of(url)));
		return source;
	}

	@Bean
	DefaultLockRepository lockRepository(HikariDataSource source) {
		DefaultLockRepository repository = new DefaultLockRepository(source);
		repository.setTransactionManager(new JdbcTransactionManager(source));
		return repository;
	}

	@Bean
	LockRegistryLeaderInitiator onVoters(VoterLockRegistry registry) {
		return initiator(registry, VOTERS);
	}

	@Bean
	LockRegistryLeaderInitiator onDatabase(DefaultLockRepository repository) {
		return initiator(new JdbcLockRegistry(repository), JDBC);
	}

	private static LockRegistryLeaderInitiator initiator(LockRegistry<?> registry, String role) {
		return new LockRegistryLeaderInitiator(registry, new DefaultCandidate(null, role) {

			@Override
			public void onGranted(Context context) {
				System.out.println("INITIATOR " + role + " granted " + System.nanoTime());
			}

			@Override
			public void onRevoked(Context context) {
				System.out.println("INITIATOR " + role + " revoked " + System.nanoTime());
			}

		});
	}

	@Bean
	CommandLineRunner commands(@Value("${test.directory}/${membership.node-name}.") String prefix,
			VoterLockRegistry voters, DefaultLockRepository repository) {
		JdbcLockRegistry jdbc = new JdbcLockRegistry(repository);
		Map<String, Callable<String>> commands = Map.of("rate", () -> rates(voters, jdbc), "interrupt",
				() -> interrupt(voters), "deadline", () -> deadline(voters));
		return (arguments) -> start(() -> {
			while (true) {
				for (Map.Entry<String, Callable<String>> command : commands.entrySet()) {
					if (Files.deleteIfExists(Path.of(prefix + command.getKey()))) {
						System.out.println("RESULT " + command.getKey() + " " + result(command.getValue()));
					}
				}
				Thread.sleep(200);
			}
		});
	}

	private static String result(Callable<String> command) {
		try {
			return command.call();
		}
		catch (Exception ex) {
			return "failed: " + ex;
		}
	}

	/** Alternates between the registries, so that both see the same load. */
	private static String rates(LockRegistry<?> voters, LockRegistry<?> jdbc) throws Exception {
		List<String> results = new ArrayList<>();
		rate(voters, 4);
		rate(jdbc, 4);
		for (int threads : List.of(1, 8)) {
			double[] ours = new double[5];
			double[] theirs = new double[5];
			double[] ratios = new double[5];
			for (int i = 0; i < ratios.length; i++) {
				ours[i] = rate(voters, threads);
				theirs[i] = rate(jdbc, threads);
				ratios[i] = theirs[i] / ours[i];
			}
			results.add("threads=%d voters=%.0f/s jdbc=%.0f/s ratio=%.1f".formatted(threads, median(ours),
					median(theirs), median(ratios)));
		}
		return results + " load=" + Files.readString(Path.of("/proc/loadavg")).strip();
	}

	private static double median(double[] values) {
		return Arrays.stream(values).sorted().toArray()[values.length / 2];
	}

	private static double rate(LockRegistry<?> registry, int threads) throws Exception {
		long begin = System.nanoTime();
		LongAdder pairs = new LongAdder();
		List<FutureTask<Void>> tasks = IntStream.range(0, threads).mapToObj((thread) -> start(() -> {
			Lock lock = registry.obtain("rate-" + thread);
			while (System.nanoTime() - begin < SAMPLE_NANOS) {
				lock.lock();
				lock.unlock();
				pairs.increment();
			}
			return null;
		})).toList();
		for (FutureTask<Void> task : tasks) {
			task.get();
		}
		return pairs.sum() * 1e9 / (System.nanoTime() - begin);
	}

	/** Interrupts three threads in {@code tryLock} every 2 ms, for 15 seconds. */
	private static String interrupt(LockRegistry<?> registry) throws InterruptedException {
		AtomicBoolean running = new AtomicBoolean(true);
		List<Thread> threads = IntStream.range(0, 3).mapToObj((thread) -> new Thread(() -> {
			for (int i = 0; running.get(); i++) {
				Lock lock = registry.obtain("interrupted-" + thread + "-" + i % 10);
				try {
					if (lock.tryLock(1, TimeUnit.SECONDS)) {
						lock.unlock();
					}
				}
				catch (InterruptedException ex) {
					// the next attempt follows
				}
			}
		})).toList();
		threads.forEach(Thread::start);
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
		int count = 0;
		while (end - System.nanoTime() > 0) {
			threads.get(count++ % threads.size()).interrupt();
			Thread.sleep(2);
		}
		running.set(false);
		return Integer.toString(count);
	}

	private static String deadline(LockRegistry<?> registry) throws InterruptedException {
		long begin = System.nanoTime();
		boolean locked = registry.obtain("deadline").tryLock(100, TimeUnit.MILLISECONDS);
		return locked ? "locked" : Long.toString((System.nanoTime() - begin) / 1_000_000);
	}

	private static FutureTask<Void> start(Callable<Void> work) {
		FutureTask<Void> task = new FutureTask<>(work);
		Thread thread = new Thread(task);
		thread.setDaemon(true);
		thread.start();
		return task;
	}

}
