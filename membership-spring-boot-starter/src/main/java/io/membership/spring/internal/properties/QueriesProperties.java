package io.membership.spring.internal.properties;

import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Limits and timeouts of queries.
 *
 * @param sizeLimit Size of the largest query when encoded. It must fit into one packet.
 * Raise it together with gossip.udp-buffer-size, on all members. A query for one member
 * is exempt.
 * @param responseSizeLimit Size of the largest encoded answer that is sent as a single
 * UDP packet. Large packets are lost more often. Raise it on all members.
 * @param streamResponseSizeLimit Size of the largest request or answer that this member
 * sends or accepts by TCP, because it is too large for a packet. Only members that run
 * this library do so. Raise it for larger answers, on all members; the querying member
 * keeps all answers in memory until the query ends. 0B disables both.
 * @param timeoutMultiplier Multiplier for the default query timeout, which is
 * gossip.interval * multiplier * ceil(log10(n + 1)) for n members. Raise it if handlers
 * are slow or answers get lost; callers that wait for all members then wait longer when
 * one is missing.
 * @param buffer Approximate number of recent queries that the member remembers, to answer
 * each only once. Raise it if members send very many concurrent queries; each takes some
 * memory.
 * @param maxConcurrentCalls Number of calls of each OnQuery method that run concurrently.
 * Additional calls wait, and are all rejected if their queue does not drain within a
 * second. Raise it for slow methods; each call takes a thread.
 */
public record QueriesProperties(@DefaultValue("1KB") DataSize sizeLimit,
		@DefaultValue("1KB") DataSize responseSizeLimit, @DefaultValue("1MB") DataSize streamResponseSizeLimit,
		@DefaultValue("16") int timeoutMultiplier, @DefaultValue("512") int buffer,
		@DefaultValue("100") int maxConcurrentCalls) {

}
