package io.membership.cluster.internal.node;

import java.util.concurrent.atomic.AtomicReference;

import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.base.ClusterSnapshot;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.base.LocalTags;
import io.membership.cluster.internal.members.ClusterView;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.Subscribers;

/**
 * The parts that exist from a member's creation and survive restarts.
 *
 * @param lifecycle its state
 * @param tags the tags set by the application
 * @param view the table of members
 * @param subscribers the listeners
 * @param memberSubscribers the listeners of member changes that are not coalesced
 * @param snapshot the snapshot of an earlier run
 * @param loopCalls passes calls from other threads to the event loop
 * @param consoleLocation the location of the member's console
 */
record PersistentParts(Lifecycle lifecycle, LocalTags tags, ClusterView view, Subscribers<SerfEvent> subscribers,
		Subscribers<SerfEvent> memberSubscribers, ClusterSnapshot snapshot, LoopCalls loopCalls,
		AtomicReference<String> consoleLocation) {
}
