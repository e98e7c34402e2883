package io.membership.spring.internal.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Leaving the cluster.
 *
 * @param onShutdown Whether the member leaves when the application shuts down, so that
 * the others see it as left and not as failed. Set it to false if a restart should look
 * like a short failure, and no member should move work meanwhile.
 * @param timeout Maximum time that shutdown waits for queued events and for the leave,
 * which can take one more second. Raise it if the application publishes bursts of events,
 * or on a slow network; a shutdown can then take that much longer.
 */
public record LeaveProperties(@DefaultValue("true") boolean onShutdown, @DefaultValue("5s") Duration timeout) {

}
