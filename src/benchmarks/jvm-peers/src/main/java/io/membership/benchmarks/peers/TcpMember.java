package io.membership.benchmarks.peers;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import io.membership.benchmarks.cluster.BenchmarkMember;
import io.membership.benchmarks.cluster.Reports;

/**
 * A member of a library whose members start by joining, in calls that block. Its name is
 * its address.
 */
abstract class TcpMember extends BenchmarkMember {

	private final int index;

	TcpMember(Reports cluster, int index) {
		super(cluster, index, TcpPeer.address(TcpPeer.port(index)));
		this.index = index;
	}

	/** Starts the member, which joins member 0. */
	abstract void connect() throws Exception;

	/** Leaves the cluster, and returns when the member has stopped. */
	abstract void disconnect() throws Exception;

	final int port() {
		return TcpPeer.port(this.index);
	}

	@Override
	protected final String address() {
		return TcpPeer.address(port());
	}

	@Override
	protected final void start() throws Exception {
		if (this.index == 0) {
			connect();
		}
	}

	@Override
	protected final CompletableFuture<?> join(String seed) {
		return inBackground(() -> {
			connect();
			return true;
		});
	}

	@Override
	protected final CompletableFuture<?> leave() {
		return inBackground(() -> {
			disconnect();
			return true;
		});
	}

	private static CompletableFuture<?> inBackground(Callable<?> call) {
		CompletableFuture<Object> result = new CompletableFuture<>();
		Thread thread = new Thread(() -> {
			try {
				result.complete(call.call());
			}
			catch (Exception ex) {
				System.err.println("# " + ex);
				result.completeExceptionally(ex);
			}
		}, "benchmark-call");
		thread.setDaemon(true);
		thread.start();
		return result;
	}

}
