package io.membership;

/**
 * The protocol versions that a member understands and speaks, and those of the
 * application protocol that it carries (delegate protocol). Each number is 0..255.
 *
 * @param protocolMin lowest gossip protocol understood
 * @param protocolMax highest gossip protocol understood
 * @param protocolCurrent gossip protocol spoken
 * @param delegateMin lowest application protocol understood
 * @param delegateMax highest application protocol understood
 * @param delegateCurrent application protocol spoken
 * @since 0.1.0
 */
public record ProtocolVersions(int protocolMin, int protocolMax, int protocolCurrent, int delegateMin, int delegateMax,
		int delegateCurrent) {

	/** Lowest protocol version that this implementation understands. */
	public static final int MIN = 1;

	/** Highest protocol version that this implementation understands. */
	public static final int MAX = 5;

	/** Protocol version spoken unless configured otherwise, as memberlist does. */
	public static final int DEFAULT = 2;

	/** Placeholder for a member that has not sent its versions. */
	public static final ProtocolVersions UNKNOWN = new ProtocolVersions(0, 0, 0, 0, 0, 0);

}
