package io.membership.channel.internal.map;

/**
 * What the endpoint and the meters show of a map.
 *
 * @param name the name of the map
 * @param channel the name of its channel
 * @param caughtUp whether it has the cluster's entries, or has been loaded
 * @param entries the number of values
 * @param bytes the estimated memory, including tombstones
 * @param valueBytes the part of it that values take, which counts against the limit
 * @param maxBytes the limit of all maps together
 * @param undecodable the number of received values that could not be decoded
 * @param refused the number of received entries that were invalid or found no room
 */
public record MapStatus(String name, String channel, boolean caughtUp, int entries, long bytes, long valueBytes,
		long maxBytes, long undecodable, long refused) {
}
