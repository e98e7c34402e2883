package io.membership.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Sends HTTP requests with headers that Java's client does not let a caller choose.
 */
public final class RawHttp {

	private RawHttp() {
	}

	/**
	 * Sends a request to this machine.
	 * @param port the port
	 * @param request method and path, for example {@code GET /}
	 * @param host value of the header {@code Host}
	 * @param body a JSON body; empty for none
	 * @return the whole response, with its headers
	 * @throws IOException if the connection fails
	 */
	public static String send(int port, String request, String host, String body) throws IOException {
		byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
		String headers = request + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n"
				+ "Content-Type: application/json\r\nContent-Length: " + bytes.length + "\r\n\r\n";
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
			socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
			socket.getOutputStream().write(headers.getBytes(StandardCharsets.US_ASCII));
			socket.getOutputStream().write(bytes);
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		}
	}

}
