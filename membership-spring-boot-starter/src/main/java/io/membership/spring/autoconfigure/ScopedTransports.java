package io.membership.spring.autoconfigure;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

import io.membership.runtime.DropReason;
import io.membership.runtime.FrameScanner;
import io.membership.runtime.HostNetwork;
import io.membership.runtime.NodeRuntime;
import io.membership.runtime.Transport;
import io.membership.runtime.TransportFactory;
import io.membership.runtime.TransportHandler;
import io.membership.runtime.TransportOptions;
import io.membership.spring.lifecycle.ClusterScope;
import org.jspecify.annotations.Nullable;

/**
 * Transports of one of several clusters. Whatever the member or the application's
 * listeners do on the threads of the transport is done in the scope of the cluster, so
 * its log lines name the cluster.
 *
 * @param scope the scope of the cluster
 * @param transports the transports that all clusters share
 */
record ScopedTransports(ClusterScope scope, TransportFactory transports) implements TransportFactory {

	@Override
	public Transport bind(TransportOptions options) throws IOException {
		return new ScopedTransport(this.scope, this.transports.bind(options));
	}

	private record ScopedTransport(ClusterScope scope, Transport transport) implements Transport {

		@Override
		public NodeRuntime runtime() {
			return new ScopedRuntime(this.scope, this.transport.runtime());
		}

		@Override
		public InetSocketAddress boundAddress() {
			return this.transport.boundAddress();
		}

		@Override
		public HostNetwork hostNetwork() {
			return this.transport.hostNetwork();
		}

		@Override
		public void start(TransportHandler handler) {
			this.transport.start(new ScopedHandler(this.scope, handler));
		}

		@Override
		public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
			this.transport.sendPacket(to, packet,
					(onFailure != null) ? (cause) -> this.scope.run(() -> onFailure.failed(cause)) : null);
		}

		@Override
		public void reconnect(InetSocketAddress peer) {
			this.transport.reconnect(peer);
		}

		@Override
		public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
			this.transport.sendFrame(to, frame, timeout, new ScopedCallback(this.scope, callback));
		}

		@Override
		public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
			this.transport.exchange(to, request, timeout, new ScopedCallback(this.scope, callback));
		}

		@Override
		public CompletionStage<Void> close() {
			return this.transport.close();
		}

	}

	private record ScopedCallback(ClusterScope scope,
			Transport.ExchangeCallback callback) implements Transport.ExchangeCallback {

		@Override
		public boolean connected() {
			return this.callback.connected();
		}

		@Override
		public boolean keepOpen(Runnable close) {
			return this.callback.keepOpen(close);
		}

		@Override
		public void closed(boolean reset) {
			this.scope.run(() -> this.callback.closed(reset));
		}

		@Override
		public void completed(byte[] reply) {
			this.scope.run(() -> this.callback.completed(reply));
		}

		@Override
		public void failed(Throwable cause) {
			this.scope.run(() -> this.callback.failed(cause));
		}

	}

	private record ScopedHandler(ClusterScope scope, TransportHandler handler) implements TransportHandler {

		@Override
		public void packet(InetSocketAddress from, byte[] packet) {
			this.scope.run(() -> this.handler.packet(from, packet));
		}

		@Override
		public void frame(InetSocketAddress from, byte[] frame, FrameReply reply) {
			this.scope.run(() -> this.handler.frame(from, frame, reply));
		}

		@Override
		public void dropped(DropReason reason, @Nullable InetSocketAddress from) {
			this.scope.run(() -> this.handler.dropped(reason, from));
		}

		@Override
		public FrameScanner requestScanner() {
			return this.handler.requestScanner();
		}

		@Override
		public FrameScanner replyScanner() {
			return this.handler.replyScanner();
		}

	}

	private record ScopedRuntime(ClusterScope scope, NodeRuntime runtime) implements NodeRuntime {

		@Override
		public long nanoTime() {
			return this.runtime.nanoTime();
		}

		@Override
		public Instant wallClock() {
			return this.runtime.wallClock();
		}

		@Override
		public RandomGenerator random() {
			return this.runtime.random();
		}

		@Override
		public boolean inEventLoop() {
			return this.runtime.inEventLoop();
		}

		@Override
		public void execute(Runnable task) {
			this.runtime.execute(() -> this.scope.run(task));
		}

		@Override
		public void schedule(long delayNanos, Runnable task) {
			this.runtime.schedule(delayNanos, () -> this.scope.run(task));
		}

		@Override
		public long pausedNanos() {
			return this.runtime.pausedNanos();
		}

		@Override
		public CompletionStage<Throwable> failure() {
			return this.runtime.failure();
		}

		@Override
		public Executor blocking() {
			return this.scope.on(this.runtime.blocking());
		}

	}

}
