package io.membership.spring.internal.context;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;

import io.membership.ConfigException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.convert.DurationStyle;

/**
 * Cleans the values of this library's property records and switches. It strips the
 * whitespace that files and environment variables leave around a value, drops blank list
 * elements, and rejects a duration whose unit was forgotten. Other targets are bound as
 * written, even under the same prefix. An instance serves one binding.
 */
public final class PropertyBindHandler extends AbstractBindHandler {

	private boolean active;

	public PropertyBindHandler(BindHandler parent) {
		super(parent);
	}

	@Override
	public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
		if (context.getDepth() == 0) {
			Class<?> type = target.getType().toClass();
			this.active = type == Boolean.class || type.getName().matches("io\\.membership\\.\\w+\\.internal\\..*");
		}
		return super.onStart(name, target, context);
	}

	@Override
	public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Object result) {
		// A blank key stands for a missing secret, which must fail the startup.
		if (this.active && result instanceof Collection<?> list && !name.toString().endsWith(".encryption.keys")) {
			return super.onSuccess(name, target, context, list.stream().filter((item) -> !"".equals(item)).toList());
		}
		String text = findText(name, context);
		rejectBareNumber(name, target, context, text.strip());
		Object clean = text.equals(text.strip()) ? result : convert(name, target, text.strip());
		return (clean != null) ? super.onSuccess(name, target, context, clean) : null;
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		String text = findText(name, context);
		// YAML turns 0 and 1 into numbers, which Spring converts to booleans only as
		// text.
		if (text.equals(text.strip()) && !text.matches("[01]")) {
			return super.onFailure(name, target, context, error);
		}
		rejectBareNumber(name, target, context, text.strip());
		return convert(name, target, text.strip());
	}

	/** Returns the value with its placeholders resolved, or "" if it is not a scalar. */
	private String findText(ConfigurationPropertyName name, BindContext context) {
		ConfigurationProperty property = context.getConfigurationProperty();
		boolean scalar = property != null && property.getName().equals(name)
				&& (property.getValue() instanceof CharSequence || property.getValue() instanceof Number);
		return (this.active && scalar)
				? context.getBinder().bind(name, Bindable.of(String.class), BindHandler.DEFAULT).orElseGet(() -> "")
				: "";
	}

	private static @Nullable Object convert(ConfigurationPropertyName name, Bindable<?> target, String text) {
		return new Binder(new MapConfigurationPropertySource(Map.of(name.toString(), text))).bind(name, target)
			.orElse(null);
	}

	/**
	 * Spring Boot reads a bare number as milliseconds. Most people mean seconds if it is
	 * small, or if the default is a minute or more.
	 */
	private static void rejectBareNumber(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			String text) {
		if (target.getType().toClass() == Duration.class && text.matches("\\+?0*[1-9][0-9]*")
				&& (text.matches("\\+?0*..?") || hasLongDefault(name, target, context))) {
			throw new ConfigException(name.subName(1).toString(), "'" + text + "' has no unit.",
					"Write " + text + "s for seconds, or " + text + "ms for milliseconds.");
		}
	}

	private static boolean hasLongDefault(ConfigurationPropertyName name, Bindable<?> target, BindContext context) {
		DefaultValue fixed = target.getAnnotation(DefaultValue.class);
		if (fixed != null) {
			return DurationStyle.detectAndParse(fixed.value()[0]).toMinutes() > 0;
		}
		String profile = context.getBinder()
			.bind("membership.profile", Bindable.of(String.class), BindHandler.DEFAULT)
			.orElseGet(() -> "lan")
			.strip();
		return switch (name.subName(1).toString()) {
			case "seeds.retry.interval" -> !profile.equalsIgnoreCase("local");
			case "gossip.to-the-dead-time", "push-pull.interval" -> profile.equalsIgnoreCase("wan");
			default -> false;
		};
	}

}
