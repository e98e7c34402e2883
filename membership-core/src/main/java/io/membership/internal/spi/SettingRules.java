package io.membership.internal.spi;

import java.time.Duration;
import java.util.stream.Stream;

import io.membership.ConfigException;

/**
 * Rules that many settings share. Each throws a {@link ConfigException} that names the
 * setting.
 */
public final class SettingRules {

	/**
	 * About ten years. A {@code long} holds 292 years of nanoseconds, which leaves room
	 * for intervals that grow with each doubling of the cluster.
	 */
	public static final Duration MAX_DURATION = Duration.ofDays(3650);

	private SettingRules() {
	}

	/**
	 * Requires a number within bounds.
	 * @param setting name of the setting
	 * @param value its value
	 * @param least the smallest valid number
	 * @param most the largest valid number
	 */
	public static void requireBetween(String setting, int value, int least, int most) {
		if (value < least || value > most) {
			throw new ConfigException(setting, value + " is out of range.", (most == Integer.MAX_VALUE)
					? "Use a number of at least " + least + "." : "Use a number from " + least + " to " + most + ".");
		}
	}

	/**
	 * Requires a positive duration that can be counted in nanoseconds.
	 * @param setting name of the setting
	 * @param value its value
	 */
	public static void requirePositive(String setting, Duration value) {
		if (value.isZero() || value.isNegative() || value.compareTo(MAX_DURATION) > 0) {
			throw new ConfigException(setting, value + " is out of range.",
					"Use a positive duration of at most 10 years.");
		}
	}

	/**
	 * Requires zero or a positive duration that can be counted in nanoseconds.
	 * @param setting name of the setting
	 * @param value its value
	 */
	public static void requireNotNegative(String setting, Duration value) {
		if (value.isNegative() || value.compareTo(MAX_DURATION) > 0) {
			throw new ConfigException(setting, value + " is out of range.",
					"Use zero or a positive duration of at most 10 years.");
		}
	}

	/** Checks each of the given {@linkplain Group groups}. */
	public static void check(Object... groups) {
		Stream.of(groups).map(Group.class::cast).forEach(Group::check);
	}

	/** A group of settings that validates itself. */
	public interface Group {

		void check();

	}

}
