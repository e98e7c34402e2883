package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.membership.internal.runtime.stream.ByteBudget;
import io.membership.testing.Eventually;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectorTests {

	@Test
	void aSocketThatCannotBeOpenedIsReportedOnTheLoop() throws InterruptedException {
		MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, Sockets.NIO.ioHandler());
		EventLoop loop = loops.next();
		try {
			ErrorBoundary boundary = new ErrorBoundary();
			StreamTls plain = new StreamTls(new StreamContext(TestNode.options(),
					new LoopRuntime(loop, Runnable::run, boundary), boundary, new ByteBudget(1)));
			Connector connector = new Connector(loop, (family) -> () -> {
				throw new ChannelException("too many open files");
			}, plain, true);
			BlockingQueue<Object> reports = new LinkedBlockingQueue<>();
			loop.execute(() -> {
				ChannelFuture connected = connector.connect(new InetSocketAddress("127.0.0.1", 1),
						new ChannelInboundHandlerAdapter());
				ChannelFutureListener listener = (future) -> {
					Connector.close(future.channel());
					reports.add(future.cause().getMessage() + ", on the loop: " + loop.inEventLoop());
				};
				connected.addListener(listener);
			});
			assertThat(reports.poll(Eventually.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
				.isEqualTo("too many open files, on the loop: true");
		}
		finally {
			loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
		}
	}

	@Test
	void aTlsConnectionIsClosedEvenIfItsSocketRefusesOptions() throws IOException {
		// as on macOS after a reset
		EmbeddedChannel connection = new EmbeddedChannel() {
			@Override
			public ChannelConfig config() {
				return new DefaultChannelConfig(this) {
					@Override
					public <T> boolean setOption(ChannelOption<T> option, T value) {
						throw new ChannelException("Invalid argument");
					}
				};
			}
		};
		ErrorBoundary boundary = new ErrorBoundary();
		StreamContext streams = new StreamContext(TestNode.options(),
				new LoopRuntime(connection.eventLoop(), Runnable::run, boundary), boundary, new ByteBudget(1));
		new TrustMonitor(TestTls.enginesWithoutCertificate(), TestNode.LOOPBACK, streams).close(connection);
		assertThat(connection.isOpen()).isFalse();
	}

}
