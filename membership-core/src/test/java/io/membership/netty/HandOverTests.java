package io.membership.netty;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HandOverTests {

	private final EventLoop loop = new DefaultEventLoop();

	private final Boundary boundary = new Boundary();

	private final BlockingQueue<String> done = new LinkedBlockingQueue<>();

	@AfterEach
	void endLoop() {
		this.loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
	}

	@Test
	void onlyTheWorkOfTheLoopWaitsForTheEndOfAPacket() throws Exception {
		HandOver handOver = to(Runnable::run);
		this.loop.submit(() -> {
			handOver.hold();
			handOver.execute(() -> this.done.add("of the loop"));
		}).get();
		handOver.execute(() -> this.done.add("of another thread"));

		this.loop.submit(handOver::release).get();

		assertThat(this.done).containsExactly("of another thread", "of the loop");
	}

	@Test
	void workIsNotLostIfNoThreadCanStart() throws Exception {
		AtomicInteger failures = new AtomicInteger(2);
		HandOver handOver = to((task) -> {
			if (failures.getAndDecrement() > 0) {
				throw new OutOfMemoryError("unable to create native thread");
			}
			task.run();
		});

		this.loop.execute(() -> {
			handOver.hold();
			handOver.execute(() -> this.done.add("work"));
			handOver.release();
		});

		assertThat(this.done.poll(30, TimeUnit.SECONDS)).isEqualTo("work");
	}

	private HandOver to(Executor threads) {
		return new HandOver(this.loop, new TimerQueue(this.loop, this.boundary, () -> {
		}), threads, this.boundary);
	}

}
