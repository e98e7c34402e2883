package io.membership.agent.internal.handler;

import java.time.Duration;
import java.util.List;

import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.SettingRules;

/**
 * Settings for running the programs of event handlers.
 *
 * @param shell whether {@code /bin/sh -c} runs the script, as with Serf, instead of
 * starting a program with arguments. Text from the network never becomes part of the
 * command line, but a script that does not quote its variables is unsafe
 * @param timeout time after which a program and its children are killed
 * @param environment names of the environment variables of this process that a program
 * gets, in addition to {@code PATH}, {@code HOME}, {@code LANG} and the {@code SERF_}
 * variables that do not describe an event
 */
public record EventHandlerSettings(boolean shell, Duration timeout, List<String> environment) {

	public EventHandlerSettings {
		SettingRules.requirePositive("event-handler.timeout", timeout);
		environment = List.copyOf(environment);
		for (String name : environment) {
			if (name.isBlank() || name.indexOf('=') >= 0) {
				throw new IllegalArgumentException("The environment of event handlers names the variable '"
						+ SafeText.of(name) + "'; use names without values, for example JAVA_HOME");
			}
		}
	}

}
