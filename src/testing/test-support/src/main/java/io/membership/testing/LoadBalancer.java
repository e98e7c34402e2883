package io.membership.testing;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/** Distributes HTTP traffic among loopback ports in strict rotation. Thread-safe. */
public final class LoadBalancer implements AutoCloseable {

	/** The altered response that closes the connection instead. */
	public static final String CLOSE = "\0close";

	private static final String END_OF_HEAD = "\r\n\r\n";

	private final ServerSocket server;

	private final Unit unit;

	private final AtomicInteger turn = new AtomicInteger();

	private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

	private volatile List<Integer> ports;

	private volatile BiFunction<String, String, String> responses = (request, response) -> response;

	/** Starts to listen on a free loopback port. */
	public LoadBalancer(Unit unit, Integer... ports) {
		this.unit = unit;
		this.ports = List.of(ports);
		try {
			this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		inBackground(() -> {
			while (!this.server.isClosed()) {
				Socket client = this.server.accept();
				inBackground(() -> forward(client));
			}
		});
	}

	/** Returns the loopback port on which it listens. */
	public int port() {
		return this.server.getLocalPort();
	}

	/** Replaces the ports that get new connections. */
	public void route(Integer... others) {
		this.ports = List.of(others);
	}

	/**
	 * Alters what clients receive, also on open connections.
	 * @param change gets the head of a connection's first request and the next part of a
	 * response, and returns the text to forward, or {@link #CLOSE}
	 */
	public void alterResponses(BiFunction<String, String, String> change) {
		this.responses = change;
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		for (Socket socket : this.sockets) {
			socket.close();
		}
	}

	private void forward(Socket client) throws IOException {
		this.sockets.add(client);
		try (client) {
			InputStream requests = new BufferedInputStream(client.getInputStream());
			String request = readHead(requests);
			List<Integer> targets = this.ports;
			try (Socket target = new Socket(InetAddress.getLoopbackAddress(),
					targets.get(this.turn.getAndIncrement() % targets.size()))) {
				target.setTcpNoDelay(true);
				client.setTcpNoDelay(true);
				write(target.getOutputStream(), withConnectionHeader(request));
				inBackground(() -> {
					try (target) {
						requests.transferTo(target.getOutputStream());
					}
				});
				forwardResponses(request, new BufferedInputStream(target.getInputStream()), client.getOutputStream());
			}
		}
		finally {
			this.sockets.remove(client);
		}
	}

	private void forwardResponses(String request, InputStream from, OutputStream to) throws IOException {
		write(to, this.responses.apply(request, withConnectionHeader(readHead(from))));
		byte[] buffer = new byte[8192];
		for (int length = from.read(buffer); length > 0; length = from.read(buffer)) {
			write(to, this.responses.apply(request, new String(buffer, 0, length, StandardCharsets.ISO_8859_1)));
		}
	}

	/** Requests are balanced by giving each one a separate connection. */
	private String withConnectionHeader(String head) {
		return (this.unit == Unit.CONNECTION) ? head : head.replaceAll("(?i)\r\nConnection:[^\r]*", "")
			.replace(END_OF_HEAD, "\r\nConnection: close" + END_OF_HEAD);
	}

	private static String readHead(InputStream input) throws IOException {
		StringBuilder head = new StringBuilder();
		while (head.indexOf(END_OF_HEAD, head.length() - END_OF_HEAD.length()) < 0) {
			int next = input.read();
			if (next < 0) {
				throw new IOException("The connection was closed");
			}
			head.append((char) next);
		}
		return head.toString();
	}

	private static void write(OutputStream output, String text) throws IOException {
		if (text.equals(CLOSE)) {
			throw new IOException("The connection was cut");
		}
		output.write(text.getBytes(StandardCharsets.ISO_8859_1));
	}

	private static void inBackground(Transfer transfer) {
		Thread.startVirtualThread(() -> {
			try {
				transfer.run();
			}
			catch (IOException ignored) {
				// One side has closed its connection, which closes the other.
			}
		});
	}

	/** What a balancer picks a target for. */
	public enum Unit {

		/** Each request, as an ingress does. */
		REQUEST,

		/** Each connection, as a Kubernetes Service does. */
		CONNECTION

	}

	private interface Transfer {

		void run() throws IOException;

	}

}
