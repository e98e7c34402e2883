package io.membership.bus;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;

/**
 * Marks the type of application events that also reach the other members of the cluster.
 * Publish them with an {@link ApplicationEventPublisher}, and listen to them with an
 * {@link EventListener}, as to any other event:
 *
 * <pre class="code">
 * &#64;RemoteEvent
 * record PriceChanged(String product) {
 * }
 * </pre>
 *
 * The type must not extend {@code ApplicationEvent}, whose source cannot be sent. The
 * event is sent as JSON of up to 1 MiB. Other members receive it if
 * {@code membership.remote-events.enabled} is set there, too, and their application has
 * the same type in one of its {@code membership.remote-events.packages}. They publish it
 * as a {@link ReceivedRemoteEvent}, and do not send it again. Serf agents receive
 * nothing.
 *
 * @since 0.1.0
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RemoteEvent {

}
