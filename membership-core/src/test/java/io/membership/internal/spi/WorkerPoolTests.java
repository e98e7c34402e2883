package io.membership.internal.spi;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.membership.internal.runtime.SharedTimer;
import io.membership.testing.Eventually;
import io.membership.testing.JavaCommand;
import io.membership.testing.ProgramResult;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

class WorkerPoolTests {

	private final List<Thread> threads = new CopyOnWriteArrayList<>();

	private final AtomicInteger failedStarts = new AtomicInteger();

	private final CompletableFuture<Boolean> release = new CompletableFuture<>();

	private volatile boolean atThreadLimit;

	private final WorkerPool pool = new WorkerPool((task) -> {
		if (this.atThreadLimit) {
			this.failedStarts.incrementAndGet();
			throw new OutOfMemoryError("unable to create native thread");
		}
		Thread thread = new Thread(task);
		this.threads.add(thread);
		return thread;
	});

	@AfterEach
	void close() {
		this.release.complete(true);
		this.pool.close();
	}

	@Test
	@Verifies("blocking-callbacks")
	void blockedTasksDelayNoOtherTask() {
		for (int i = 0; i < 50; i++) {
			this.pool.execute(this.release::join);
		}
		assertThat(submit()).succeedsWithin(Eventually.TIMEOUT);
	}

	@Test
	@Verifies("resource-shortage")
	void theReservedWorkerRunsAllTasksAtTheThreadLimit() {
		this.pool.reserveThreads();
		this.atThreadLimit = true;
		assertThat(Stream.generate(this::submit).limit(1000).toList())
			.allSatisfy((task) -> assertThat(task).succeedsWithin(Eventually.TIMEOUT).isSameAs(this.threads.get(0)));
	}

	@Test
	@Verifies("resource-shortage")
	void aTaskWithoutAThreadRunsWhenTheShortageEnds() {
		this.atThreadLimit = true;
		CompletableFuture<Thread> task = submit();
		eventually(() -> assertThat(this.failedStarts).hasValueGreaterThan(1));
		assertThat(task).isNotDone();
		this.atThreadLimit = false;
		assertThat(task).succeedsWithin(Eventually.TIMEOUT);
	}

	@Test
	void aClosedPoolStillRunsTasksButKeepsNoThread() {
		this.pool.reserveThreads();
		this.pool.close();
		assertThat(submit()).succeedsWithin(Eventually.TIMEOUT);
		eventually(() -> assertThat(this.threads).noneMatch(Thread::isAlive));
	}

	@Test
	@Tag("ci")
	void tasksRunAgainAfterTheHeapWasFullForAMoment() {
		ProgramResult result = ProgramResult.of(JavaCommand.JAVA, "-Xmx16m", "-XX:+UseSerialGC", "-cp",
				System.getProperty("java.class.path"), FullHeap.class.getName());
		assertThat(result.output()).contains("first task", "second task");
	}

	private CompletableFuture<Thread> submit() {
		return CompletableFuture.supplyAsync(Thread::currentThread, this.pool);
	}

	/** Fills the heap just when the pool needs its first thread. */
	static final class FullHeap {

		static Object[] ballast;

		public static void main(String[] arguments) {
			SharedTimer.adjustReservations(1);
			AtomicBoolean first = new AtomicBoolean(true);
			try (WorkerPool pool = new WorkerPool((task) -> {
				boolean fill = first.getAndSet(false);
				while (fill) {
					ballast = new Object[] { ballast };
				}
				Thread thread = new Thread(task);
				thread.setDaemon(false);
				return thread;
			})) {
				try {
					pool.execute(() -> System.out.println("first task"));
				}
				finally {
					ballast = null;
					Futures.await(CompletableFuture.runAsync(() -> System.out.println("second task"), pool),
							Duration.ofSeconds(20));
				}
			}
		}

	}

}
