package io.membership.spring.internal.event;

/**
 * Marks an event that an optional module publishes for the local member. Listeners in
 * child contexts receive it, as they receive the events of the starter.
 */
public interface ModuleEvent {

}
