package io.membership.bus;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;

/**
 * Marks an application event type that is also delivered to the other members of the
 * cluster. Publish it with an {@link ApplicationEventPublisher} and receive it with an
 * {@link EventListener}, like any other event:
 *
 * <pre class="code">
 * &#64;RemoteEvent
 * record PriceChanged(String product) {
 * }
 * </pre>
 *
 * On an interface or a superclass, the annotation applies to all subtypes. The class of
 * an event must not have type parameters or extend {@code ApplicationEvent}, because a
 * receiver could restore neither the type arguments nor the event source. In a database
 * transaction, the event is sent after the commit, and not at all after a rollback.
 * Unless the application declares a {@code PayloadCodec}, it is sent as JSON, regardless
 * of the application's JSON settings. It is limited to 1 MiB. A member receives it if a
 * listener names its type or a sealed supertype, or if the type is in one of its
 * {@code membership.remote-events.packages}. The receiver publishes it as a
 * {@link ReceivedRemoteEvent} and does not forward it. Serf agents do not receive remote
 * events.
 *
 * @since 0.1.0
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RemoteEvent {

}
