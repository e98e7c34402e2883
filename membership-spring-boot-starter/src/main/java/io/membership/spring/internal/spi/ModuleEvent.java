package io.membership.spring.internal.spi;

import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks an event that an optional module publishes for the local member. Listeners in
 * child contexts receive it, as they receive the events of the starter.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
public @interface ModuleEvent {

}
