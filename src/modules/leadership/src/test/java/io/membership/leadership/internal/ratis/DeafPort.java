package io.membership.leadership.internal.ratis;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A port before that of a voter. While it is deaf, what others send arrives late, as at a
 * process that gets no processor time; what the voter itself sends to others arrives.
 */
final class DeafPort implements AutoCloseable {

	private final ServerSocket server;

	private final InetSocketAddress target;

	private final List<Socket> sockets = new CopyOnWriteArrayList<>();

	private boolean deaf;

	DeafPort(InetSocketAddress target) {
		this.target = target;
		try {
			this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		start(this::accept);
	}

	InetSocketAddress address() {
		return (InetSocketAddress) this.server.getLocalSocketAddress();
	}

	synchronized void deaf(boolean value) {
		this.deaf = value;
		notifyAll();
	}

	private synchronized void hear() throws InterruptedException {
		while (this.deaf) {
			wait();
		}
	}

	private void accept() throws IOException {
		while (true) {
			Socket from = this.server.accept();
			start(() -> forward(from));
		}
	}

	/** A voter that does not listen yet fails only this connection. */
	private void forward(Socket from) throws IOException, InterruptedException {
		try (from; Socket to = new Socket(this.target.getAddress(), this.target.getPort())) {
			this.sockets.addAll(List.of(from, to));
			start(() -> copy(to, from, false));
			copy(from, to, true);
		}
	}

	private void copy(Socket from, Socket to, boolean canBeLate) throws IOException, InterruptedException {
		byte[] buffer = new byte[8192];
		try (from; to; InputStream in = from.getInputStream(); OutputStream out = to.getOutputStream()) {
			for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
				if (canBeLate) {
					hear();
				}
				out.write(buffer, 0, length);
			}
		}
	}

	private static void start(Action action) {
		Thread thread = new Thread(() -> {
			try {
				action.run();
			}
			catch (IOException | InterruptedException ex) {
				// the port or a connection was closed
			}
		});
		thread.setDaemon(true);
		thread.start();
	}

	@Override
	public void close() throws IOException {
		deaf(false);
		this.server.close();
		for (Socket socket : this.sockets) {
			socket.close();
		}
	}

	@FunctionalInterface
	private interface Action {

		void run() throws IOException, InterruptedException;

	}

}
