package io.membership.spring.internal.spi;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import io.membership.ConfigException;
import io.membership.internal.spi.SafeText;
import io.membership.spring.internal.context.AddressProperty;
import io.membership.spring.internal.context.PropertyBindHandler;
import io.membership.spring.internal.context.Setting;
import io.membership.spring.internal.properties.MembershipProperties.Protocol;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.Environment;

/** Reads and validates property values for the starter and its modules. */
public final class PropertyValues {

	private PropertyValues() {
	}

	/**
	 * Binds a boolean property, given its full name, and fails if it is not a boolean.
	 */
	public static boolean isEnabled(Environment environment, String name, boolean ifMissing) {
		return Binder.get(environment, new PropertyBindHandler(BindHandler.DEFAULT))
			.bind(name, Boolean.class)
			.orElseGet(() -> ifMissing);
	}

	/** Returns whether {@code membership.protocol} selects Serf's protocol. */
	public static boolean usesSerf(Environment environment) {
		return Binder.get(environment)
			.bind("membership.protocol", Protocol.class)
			.orElse(Protocol.SERF) == Protocol.SERF;
	}

	/**
	 * Decides which members share a feature's names, such as cache names or job keys. By
	 * default, those are the instances of one application, because different applications
	 * in a cluster can use the same name for unrelated things.
	 * @param setting name of the feature's scope property, without {@code membership.}
	 * @param configured its value; {@code null} if it is not set
	 * @param unnamed the scope of an application that has neither
	 * @return the configured scope, even if it is empty, or else the application's name
	 * @throws ConfigException if the value is in quotes, which only YAML would remove
	 */
	public static String resolveScope(String setting, @Nullable String configured, Environment environment,
			String unnamed) {
		if (configured != null && configured.strip().matches("([\"']).*\\1")) {
			throw new ConfigException(setting, "The value " + SafeText.of(configured.strip()) + " includes the quotes.",
					"Remove them. For an empty scope, write membership." + setting + "= with nothing after it.");
		}
		return ((configured != null) ? configured : environment.getProperty("spring.application.name", unnamed))
			.strip();
	}

	/** Returns whether Spring converts a text, which may be anything, to this boolean. */
	public static boolean isBoolean(String text, boolean expected) {
		try {
			return Objects.equals(DefaultConversionService.getSharedInstance().convert(text, Boolean.class), expected);
		}
		catch (ConversionFailedException ex) {
			return false;
		}
	}

	/**
	 * Parses an address to listen on.
	 * @param setting name of the property, without {@code membership.}
	 * @param text {@code host}, {@code host:port} or {@code :port}
	 * @param defaultPort the port to use if the text has none
	 * @throws ConfigException if the text is invalid
	 */
	public static InetSocketAddress parseHostAndPort(String setting, String text, int defaultPort) {
		String stripped = text.strip();
		int colon = stripped.lastIndexOf(':');
		boolean hasPort = colon >= 0 && stripped.indexOf(']') < colon
				&& (stripped.startsWith("[") || stripped.indexOf(':') == colon);
		String host = hasPort ? stripped.substring(0, colon) : stripped;
		int port = hasPort ? parsePort(setting, text, stripped.substring(colon + 1)) : defaultPort;
		return new InetSocketAddress(AddressProperty.resolve(setting, host.isEmpty() ? "0.0.0.0" : host), port);
	}

	private static int parsePort(String setting, String text, String port) {
		if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65535) {
			throw new ConfigException(setting, "'" + SafeText.of(text) + "' has no valid port.",
					"Use a number from 0 to 65535 after the colon.");
		}
		return Integer.parseInt(port);
	}

	/**
	 * Creates a value, and reports an {@link IllegalArgumentException} as an invalid
	 * property.
	 * @param <T> type of the value
	 * @param setting name of the property, without {@code membership.}
	 * @param action how to fix the property
	 * @throws ConfigException if the property is invalid
	 */
	public static <T> T createOrRejectProperty(String setting, String action, Supplier<T> create) {
		try {
			return create.get();
		}
		catch (ConfigException ex) {
			throw ex;
		}
		catch (IllegalArgumentException ex) {
			throw new ConfigException(setting, String.valueOf(ex.getMessage()) + ".", action);
		}
	}

	/** Binds a property record again, in the same way as at startup. */
	public static <T> T bind(Environment environment, String prefix, Class<T> type) {
		return Binder.get(environment, new PropertyBindHandler(BindHandler.DEFAULT)).bindOrCreate(prefix, type);
	}

	/**
	 * Returns the values that no other one overrides, by the name of their property
	 * without {@code membership.}.
	 */
	public static Map<String, String> findEffective(Environment environment) {
		Map<String, String> values = new LinkedHashMap<>();
		Setting.findEffective(environment).forEach((setting) -> values.putIfAbsent(setting.name(), setting.value()));
		return values;
	}

}
