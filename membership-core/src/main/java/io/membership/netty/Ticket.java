package io.membership.netty;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Ties datagrams to a TLS handshake. The receiver issues a ticket, a random id and key,
 * over TLS. The sender starts each datagram with the id and an HMAC of the packet.
 */
final class Ticket {

	/** The size of an id and a key. */
	static final int BYTES = Long.BYTES + 32;

	private static final int TAG_BYTES = 12;

	/** The size of an id and an HMAC. */
	static final int HEADER_BYTES = Long.BYTES + TAG_BYTES;

	private static final String ALGORITHM = "HmacSHA256";

	private final byte[] secret;

	private final PeerTrust trust;

	Ticket(byte[] secret, PeerTrust trust) {
		this.secret = secret;
		this.trust = trust;
	}

	static Mac newMac() {
		try {
			return Mac.getInstance(ALGORITHM);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns the id at the start of a ticket or a datagram. */
	static long idOf(byte[] bytes) {
		return ByteBuffer.wrap(bytes).getLong();
	}

	long id() {
		return idOf(this.secret);
	}

	boolean isCurrent() {
		return this.trust.isCurrent();
	}

	/** Returns the datagram that carries a packet. */
	byte[] sign(Mac mac, byte[] packet) {
		return ByteBuffer.allocate(HEADER_BYTES + packet.length)
			.putLong(id())
			.put(tag(mac, packet))
			.put(packet)
			.array();
	}

	/** Returns whether a packet was signed with this ticket. */
	boolean verify(Mac mac, byte[] header, byte[] packet) {
		return MessageDigest.isEqual(tag(mac, packet), Arrays.copyOfRange(header, Long.BYTES, HEADER_BYTES));
	}

	private byte[] tag(Mac mac, byte[] packet) {
		try {
			mac.init(new SecretKeySpec(this.secret, Long.BYTES, BYTES - Long.BYTES, ALGORITHM));
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
		return Arrays.copyOf(mac.doFinal(packet), TAG_BYTES);
	}

}
