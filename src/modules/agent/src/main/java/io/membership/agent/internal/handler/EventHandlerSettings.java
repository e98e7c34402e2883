package io.membership.agent.internal.handler;

import java.time.Duration;
import java.util.List;

import io.membership.internal.SafeText;
import io.membership.internal.SettingRules;

/**
 * Settings for running the programs of event handlers.
 *
 * @param shell whether {@code /bin/sh -c} runs the script, as with Serf, instead of
 * starting a program with arguments. Text from the network never becomes part of the
 * command line, but a script that does not quote its variables is unsafe
 * @param timeout time after which a program and its children are killed
 * @param concurrency number of programs that run at the same time; at most one of each
 * handler
 * @param queueCapacity number of events that may wait for one handler, up to 8 MiB of
 * payloads; further events are dropped and logged
 * @param environment names of the environment variables of this process that a program
 * gets, in addition to {@code PATH}, {@code HOME}, {@code LANG} and all that begin with
 * {@code SERF_}
 */
public record EventHandlerSettings(boolean shell, Duration timeout, int concurrency, int queueCapacity,
		List<String> environment) {

	/**
	 * No shell, 30 seconds, four programs at a time, 512 waiting events, no more
	 * variables.
	 */
	public static final EventHandlerSettings DEFAULT = new EventHandlerSettings(false, Duration.ofSeconds(30), 4, 512,
			List.of());

	public EventHandlerSettings {
		SettingRules.requirePositive("event-handler.timeout", timeout);
		SettingRules.requireBetween("event-handler.concurrency", concurrency, 1, 256);
		SettingRules.requireBetween("event-handler.queue-capacity", queueCapacity, 1, Integer.MAX_VALUE);
		environment = List.copyOf(environment);
		for (String name : environment) {
			if (name.isBlank() || name.indexOf('=') >= 0) {
				throw new IllegalArgumentException("The environment of event handlers names the variable '"
						+ SafeText.of(name) + "'; use names without values, for example JAVA_HOME");
			}
		}
	}

}
