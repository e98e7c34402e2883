package io.membership.agent.internal.properties;

import java.time.Duration;
import java.util.List;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Limits and environment of the programs in event-handlers.
 *
 * @param shell Whether a script is a command line for a shell, as in Serf, rather than a
 * program and its arguments. A script that does not quote its variables then lets text
 * from the network run commands.
 * @param timeout Time after which a program and its child processes are killed. Raise it
 * for slow programs; until then they count toward the concurrency limit.
 * @param concurrency Number of programs that run at the same time; at most one per
 * handler. Raise it if handlers wait for each other; each is a separate process.
 * @param queueCapacity Maximum number of events queued for one handler, up to 8 MiB of
 * payloads. Excess events are dropped and logged. Raise it if events come in bursts; the
 * last ones of a burst are then handled later, and each takes memory.
 * @param environment Comma-separated list of environment variables that programs get, in
 * addition to PATH, HOME, LANG and those that begin with SERF_. Name only what a program
 * needs: the environment may hold secrets.
 */
public record EventHandlerProperties(@DefaultValue("false") boolean shell, @DefaultValue("30s") Duration timeout,
		@DefaultValue("4") int concurrency, @DefaultValue("512") int queueCapacity,
		@DefaultValue List<String> environment) {

}
