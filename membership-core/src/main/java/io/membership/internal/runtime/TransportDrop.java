package io.membership.internal.runtime;

/**
 * Reasons why a transport drops traffic.
 */
public enum TransportDrop implements DropReason {

	/** A frame, reply or packet is over its limit. */
	TOO_LARGE,
	/** The frames that are held in memory would exceed the byte budget. */
	BYTE_BUDGET,
	/** Too many inbound streams, in total or from one address. */
	STREAM_LIMIT,
	/** An inbound stream was not completed in time. */
	STREAM_TIMEOUT,
	/** An inbound stream ended before its frame was complete. */
	STREAM_ENDED,
	/** A connection that carries packets to a peer made no progress and was replaced. */
	CONNECTION_STALLED,

	/** A peer speaks no TLS, but this member does. */
	NOT_ENCRYPTED,
	/** A peer speaks TLS, but this member does not. */
	UNEXPECTED_ENCRYPTION,
	/** A TLS certificate, version or cipher is not accepted. */
	TLS_REFUSED,
	/** A peer sends its packets by TCP, but this member by UDP, or the reverse. */
	VERSION_INVALID,
	/** The frame of a packet that arrived by TCP is malformed. */
	MALFORMED,

	/** A peer speaks HTTP instead of the gossip protocol. */
	HTTP,
	/** The handler threw an unexpected exception; the member keeps running. */
	INTERNAL_ERROR

}
