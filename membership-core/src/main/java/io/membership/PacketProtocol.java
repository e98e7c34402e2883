package io.membership;

/**
 * The protocol that carries the packets of a member. All members need the same one.
 *
 * @since 0.1.0
 */
public enum PacketProtocol {

	/** Each packet is a datagram. */
	UDP,
	/**
	 * Packets travel on TCP connections that stay open, in the frames of Prometheus
	 * Alertmanager. For networks that block UDP.
	 */
	TCP

}
