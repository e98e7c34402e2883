package io.membership.internal.netty;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.SSLEngine;

import io.membership.TlsEngines;
import io.membership.internal.wire.MessageType;
import io.membership.testing.TestCertificates;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;

import static org.assertj.core.api.Assertions.assertThat;

/** What a peer can send without having a key or a certificate. */
public final class HostileInput {

	private static final int RECORD_HEADER_BYTES = 5;

	private static final int SESSION_ID_OFFSET = 43;

	private static final HexFormat HEX = HexFormat.of();

	private HostileInput() {
	}

	/** Returns a stream frame that looks encrypted. */
	public static byte[] undecryptableFrame(int bytes) {
		return ByteBuffer.allocate(bytes)
			.put((byte) MessageType.ENCRYPT.code())
			.putInt(bytes - 5)
			.put((byte) 1)
			.array();
	}

	/** Returns what precedes a stream if packets travel over TCP. */
	public static byte[] streamHeader() {
		return drain(PacketFrames.encodeStreamHeader());
	}

	/** Returns a packet for TCP that requests an acknowledgment. */
	public static byte[] packetFrame(byte[] packet) {
		return drain(PacketFrames.encodePacket(TestNode.LOOPBACK, packet, true));
	}

	/** Returns the start of a link, whose first packet is its greeting. */
	public static byte[] link(byte[]... packets) {
		ByteBuf link = Unpooled.buffer().writeByte(245);
		for (byte[] packet : packets) {
			link.writeIntLE(packet.length).writeBytes(packet);
		}
		return drain(link);
	}

	public static byte[] clientHello(String protocol) throws IOException {
		SSLEngine client = TestTls.enginesWithoutCertificate().create(TestNode.LOOPBACK);
		client.setUseClientMode(true);
		client.setEnabledProtocols(new String[] { protocol });
		ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
		client.wrap(ByteBuffer.allocate(0), record);
		return Arrays.copyOf(record.array(), record.position());
	}

	/**
	 * Returns a valid ClientHello of 15,500 bytes that lists thousands of authorities
	 * with empty names, which the server parses and keeps (RFC 8446, section 4.2.4).
	 */
	public static byte[] helloWithManyAuthorities() throws IOException {
		byte[] plain = clientHello("TLSv1.3");
		byte[] real = authorityName();
		byte[] names = concat(new byte[] { 0, (byte) real.length }, real,
				repeat(new byte[] { 0, 2, 0x30, 0 }, (15_500 - plain.length - real.length) / 4));
		ByteBuffer hello = ByteBuffer.allocate(plain.length + 6 + names.length).put(plain);
		hello.putShort((short) 47).putShort((short) (names.length + 2)).putShort((short) names.length).put(names);
		int cipherSuites = SESSION_ID_OFFSET + 1 + hello.get(SESSION_ID_OFFSET);
		int compression = cipherSuites + 2 + hello.getShort(cipherSuites);
		int extensions = compression + 1 + hello.get(compression);
		// Correct the lengths of the record, the message, and the extensions.
		for (int field : List.of(3, 7, extensions)) {
			hello.putShort(field, (short) (hello.capacity() - field - 2));
		}
		return hello.array();
	}

	/**
	 * Returns a TLS 1.3 ClientHello without a key share, which a server answers with a
	 * HelloRetryRequest (RFC 8446, section 4.1.4).
	 */
	static byte[] helloWithoutKeyShare() {
		byte[] versions = extension(43, HEX.parseHex("020304"));
		byte[] groups = extension(10, withLength(HEX.parseHex("0017")));
		byte[] signatures = extension(13, withLength(HEX.parseHex("04030804")));
		byte[] keyShares = extension(51, withLength(new byte[0]));
		byte[] hello = handshakeMessage(1, concat(HEX.parseHex("0303"), new byte[32], HEX.parseHex("00000213010100"),
				withLength(concat(versions, groups, signatures, keyShares))));
		return handshakeRecords(hello, hello.length);
	}

	/** Reads a ClientHello, and returns its session ID with the length before it. */
	static byte[] readSessionId(InputStream client) throws IOException {
		byte[] hello = readRecord(client);
		return Arrays.copyOfRange(hello, SESSION_ID_OFFSET, SESSION_ID_OFFSET + 1 + hello[SESSION_ID_OFFSET]);
	}

	/** Returns a HelloRetryRequest message. The client must send its cookie back. */
	static byte[] helloRetryRequest(byte[] sessionId, int cookieBytes) throws NoSuchAlgorithmException {
		byte[] random = MessageDigest.getInstance("SHA-256")
			.digest("HelloRetryRequest".getBytes(StandardCharsets.US_ASCII));
		byte[] cookie = (cookieBytes > 0) ? extension(44, withLength(new byte[cookieBytes])) : new byte[0];
		return handshakeMessage(2, concat(HEX.parseHex("0303"), random, sessionId, HEX.parseHex("130100"),
				withLength(concat(extension(43, HEX.parseHex("0304")), cookie))));
	}

	static byte[] readRecord(InputStream input) throws IOException {
		byte[] header = input.readNBytes(RECORD_HEADER_BYTES);
		return concat(header, input.readNBytes(ByteBuffer.wrap(header).getChar(3)));
	}

	/** Splits handshake messages into records of a given size. */
	static byte[] handshakeRecords(byte[] messages, int recordBytes) {
		ByteArrayInputStream remaining = new ByteArrayInputStream(messages);
		ByteArrayOutputStream records = new ByteArrayOutputStream();
		byte[] fragment = new byte[recordBytes];
		while (remaining.available() > 0) {
			int length = remaining.readNBytes(fragment, 0, fragment.length);
			records.writeBytes(concat(new byte[] { 22, 3, 3 }, withLength(Arrays.copyOf(fragment, length))));
		}
		return records.toByteArray();
	}

	private static byte[] handshakeMessage(int type, byte[] body) {
		return concat(new byte[] { (byte) type, 0 }, withLength(body));
	}

	private static byte[] extension(int type, byte[] data) {
		return concat(new byte[] { 0, (byte) type }, withLength(data));
	}

	private static byte[] withLength(byte[] data) {
		return ByteBuffer.allocate(2 + data.length).putShort((short) data.length).put(data).array();
	}

	/** Returns all that a client with a valid certificate has sent on one connection. */
	public static byte[] recordedTlsClient(String protocol) throws IOException {
		TlsEngines engines = TestTls.engines(TestCertificates.MEMBER);
		SSLEngine clientEngine = engines.create(TestNode.LOOPBACK);
		clientEngine.setUseClientMode(true);
		clientEngine.setEnabledProtocols(new String[] { protocol });
		SSLEngine serverEngine = engines.create(TestNode.LOOPBACK);
		serverEngine.setUseClientMode(false);
		serverEngine.setNeedClientAuth(true);
		EmbeddedChannel client = new EmbeddedChannel(new SslHandler(clientEngine));
		EmbeddedChannel server = new EmbeddedChannel(new SslHandler(serverEngine));
		client.writeAndFlush(Unpooled.wrappedBuffer(new byte[100_000]));
		ByteArrayOutputStream recording = new ByteArrayOutputStream();
		for (ByteBuf sent = client.readOutbound(); sent != null; sent = client.readOutbound()) {
			recording.writeBytes(ByteBufUtil.getBytes(sent));
			server.writeInbound(sent);
			for (ByteBuf answer = server.readOutbound(); answer != null; answer = server.readOutbound()) {
				client.writeInbound(answer);
			}
		}
		client.finishAndReleaseAll();
		server.finishAndReleaseAll();
		assertThat(recording.size()).isGreaterThan(100_000);
		return recording.toByteArray();
	}

	/** Returns one record with a ClientHello and 3,900 empty handshake messages. */
	public static byte[] helloWithEmptyMessages() throws IOException {
		byte[] record = concat(clientHello("TLSv1.2"), repeat(new byte[] { 16, 0, 0, 0 }, 3900));
		return ByteBuffer.wrap(record).putShort(3, (short) (record.length - RECORD_HEADER_BYTES)).array();
	}

	/** Returns "user canceled" warnings, which a TLS 1.2 handshake ignores. */
	public static byte[] warningAlerts(int bytes) {
		byte[] alert = { 21, 3, 3, 0, 2, 1, 90 };
		return repeat(alert, bytes / alert.length);
	}

	public static byte[] repeat(byte[] part, int times) {
		return concat(Collections.nCopies(times, part).toArray(byte[][]::new));
	}

	public static byte[] concat(byte[]... parts) {
		ByteArrayOutputStream all = new ByteArrayOutputStream();
		Stream.of(parts).forEach(all::writeBytes);
		return all.toByteArray();
	}

	private static byte[] authorityName() throws IOException {
		try (InputStream pem = TestCertificates.authority()) {
			return ((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem))
				.getSubjectX500Principal()
				.getEncoded();
		}
		catch (CertificateException ex) {
			throw new IOException(ex);
		}
	}

	private static byte[] drain(ByteBuf buffer) {
		byte[] bytes = ByteBufUtil.getBytes(buffer);
		buffer.release();
		return bytes;
	}

}
