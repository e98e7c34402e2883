package io.membership.internal.netty;

import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;

import ch.qos.logback.classic.Level;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.testing.RecordedLog;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoOps;
import io.netty.channel.nio.NioSelectableChannelIoHandle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** A transport that cannot continue reports the cause and releases its port. */
class TransportFailureTests {

	private final NettyTransportFactory factory = new NettyTransportFactory(1, Sockets.NIO);

	private final OutOfMemoryError error = new OutOfMemoryError("provoked by the test");

	@AfterEach
	void closeFactory() {
		this.factory.close();
	}

	@Test
	void runningOutOfMemoryInATimerFailsOnlyThatMember() throws IOException {
		TestNode node = new TestNode(this.factory, TestNode.atReservedPort()).start();
		TestNode other = new TestNode(this.factory).start();
		node.transport.runtime().schedule(0, this::runOutOfMemory);
		assertThat(failure(node)).isSameAs(this.error);
		await("the transport to close itself").ignoreExceptions().until(() -> rebind(node));
		assertThat(other.exchange(other.address(), TestFrames.frame(9), TestNode.TIMEOUT).reply())
			.isEqualTo(TestFrames.frame(9));
	}

	@Test
	void runningOutOfMemoryInAPacketHandlerFailsTheMember() throws IOException {
		TestNode node = new TestNode(this.factory).start();
		node.onPacket = (packet) -> runOutOfMemory();
		node.send(node.address(), new byte[] { 1 });
		assertThat(failure(node)).isSameAs(this.error);
	}

	@Test
	void aSocketThatIsClosedByAnErrorFailsTheMember() throws IOException {
		TestNode node = new TestNode(this.factory).start();
		((NettyTransport) node.transport).boundSockets().get(0).close();
		assertThat(failure(node)).hasMessageContaining("was closed by an error");
	}

	@Test
	void aDeadEventLoopFailsTheMemberAndReleasesItsPort() throws IOException {
		TestNode node = new TestNode(this.factory, TestNode.atReservedPort()).start();
		try (RecordedLog log = new RecordedLog(NettyTransport.class.getName())) {
			killLoop(node.transport);
			assertThat(failure(node)).isSameAs(this.error);
			assertThat(log.messagesAt(Level.ERROR))
				.containsExactly("The event loop of a cluster member has failed; the member stops");
		}
		node.close();
		assertThat(rebind(node)).isTrue();
	}

	@Test
	void aNormalCloseIsNotAFailure() throws IOException {
		TestNode node = new TestNode(this.factory).start();
		this.factory.close();
		assertThat(node.transport.runtime().failure().toCompletableFuture()).isNotDone();
	}

	/** Throws an error from the selector loop itself, where no task can catch it. */
	private void killLoop(Transport transport) throws IOException {
		IoEventLoop loop = (IoEventLoop) ((NettyTransport) transport).boundSockets().get(0).eventLoop();
		try (DatagramChannel writable = DatagramChannel.open()) {
			writable.configureBlocking(false);
			IoRegistration registration = loop.register(new NioSelectableChannelIoHandle<>(writable) {
				@Override
				protected void handle(DatagramChannel channel, SelectionKey key) {
					runOutOfMemory();
				}
			}).syncUninterruptibly().getNow();
			loop.execute(() -> registration.submit(NioIoOps.WRITE));
			await("the loop to die").until(loop::isTerminated);
		}
	}

	private void runOutOfMemory() {
		throw this.error;
	}

	private static Throwable failure(TestNode node) {
		return result(node.transport.runtime().failure().toCompletableFuture(), "the failure");
	}

	private boolean rebind(TestNode node) throws IOException {
		try (NettyTransportFactory fresh = new NettyTransportFactory(1, Sockets.NIO)) {
			return fresh.bind(TransportOptions.of(node.address(), TestNode.TIMEOUT))
				.boundAddress()
				.equals(node.address());
		}
	}

}
