package io.membership.nemesis;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A TCP proxy from port 7946 to port 7947, which starts to listen when it reads a byte of
 * input.
 */
public final class Sidecar {

	private Sidecar() {
	}

	public static void main(String[] arguments) throws IOException {
		if (System.in.read() < 0) {
			return;
		}
		try (ServerSocket server = new ServerSocket(7946)) {
			while (!server.isClosed()) {
				Socket outside = server.accept();
				try {
					Socket inside = new Socket(InetAddress.getLoopbackAddress(), 7947);
					forward(outside, inside);
					forward(inside, outside);
				}
				catch (IOException ex) {
					outside.close();
				}
			}
		}
	}

	private static void forward(Socket from, Socket to) {
		new Thread(() -> {
			try (from; to) {
				to.setTcpNoDelay(true);
				from.getInputStream().transferTo(to.getOutputStream());
			}
			catch (IOException ex) {
				// both sockets are closed now
			}
		}).start();
	}

}
