package io.membership.spring.event;

import io.membership.Internal;

/**
 * Marks an event that an optional module publishes for the local member. Listeners in
 * child contexts receive it, as they receive the events of the starter.
 */
@Internal
public interface ModuleEvent {

}
