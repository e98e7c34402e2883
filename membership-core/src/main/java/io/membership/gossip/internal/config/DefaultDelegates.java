package io.membership.gossip.internal.config;

import io.membership.gossip.Delegates;
import org.immutables.value.Value;

/** The values of {@link Delegates}. */
@Value.Immutable
public abstract class DefaultDelegates implements Delegates {

}
