package io.membership.gossip.internal.table;

/**
 * The rules of the incarnation numbers, which are unsigned 32 bits on the wire and never
 * wrap around. Pure functions.
 * <p>
 * Only a node itself raises its incarnation, to refute an accusation with a higher one.
 * So it could never refute an accusation with the highest number (memberlist issue 358).
 * Therefore the uppermost numbers are reserved: from hearsay members believe only small
 * steps there. A member that hears of a larger one asks the node itself, over a
 * connection to its address, and believes the answer. A node that was pushed to the end
 * starts again at one.
 */
public final class Incarnations {

	public static final long MAX = 0xffff_ffffL;

	/** From this number on, members believe only small steps. */
	public static final long RESERVED = 0xfff0_0000L;

	/** More than a node announces while one member misses its announcements. */
	private static final long LARGEST_STEP = 1024;

	private Incarnations() {
	}

	/** Whether a number is too far ahead of the known one to be believed. */
	public static boolean isFarAhead(long incarnation, long known) {
		return isReserved(incarnation) && incarnation > known + LARGEST_STEP;
	}

	public static boolean isReserved(long incarnation) {
		return incarnation >= RESERVED;
	}

	/** Returns the number after another one; after the highest one it is the first. */
	public static long after(long incarnation) {
		return (incarnation < MAX) ? incarnation + 1 : 1;
	}

}
