package io.membership.spring.internal.properties;

import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Limits for data from other nodes.
 *
 * @param memory Memory budget for data received from other members: members, events,
 * queries, broadcasts, messages that are being received, and events pending for
 * listeners. When it is exceeded, the member rejects new data or evicts the oldest. The
 * service catalog has a separate budget of the same size. 0 means a quarter of the heap.
 * Raise it for a large cluster on a small heap; allow 7 to 15 KB for each member, and
 * keep it well below the size of the heap.
 */
public record LimitsProperties(@DefaultValue("0B") DataSize memory) {

}
