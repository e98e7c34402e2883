package io.membership.internal.netty;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class BatchingExecutorTests {

	private final EventLoop loop = new DefaultEventLoop();

	private final BlockingQueue<String> done = new LinkedBlockingQueue<>();

	@AfterEach
	void endLoop() {
		this.loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
	}

	@Test
	void onlyTasksFromTheLoopWaitUntilAPacketIsProcessed() throws Exception {
		BatchingExecutor handOver = new BatchingExecutor(this.loop, Runnable::run);
		this.loop.submit(() -> {
			handOver.beginBatch();
			handOver.execute(() -> this.done.add("of the loop"));
		}).get();
		handOver.execute(() -> this.done.add("of another thread"));

		this.loop.submit(handOver::flushBatch).get();

		assertThat(this.done).containsExactly("of another thread", "of the loop");
	}

}
