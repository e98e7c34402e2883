package io.membership.remedies.autoconfigure;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;

import io.membership.ConfigException;
import io.membership.remedies.HttpRemedy;
import io.membership.remedies.RemedyConfig;
import io.membership.remedies.RemedyStep;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/** Maps the properties to settings and remedies. */
final class RemedyMapper {

	private RemedyMapper() {
	}

	static RemedyConfig config(MembershipRemediesProperties from) {
		MembershipRemediesProperties.Brakes brakes = from.brakes();
		return new RemedyConfig(from.dryRun(), from.isolateAfter(), from.recoverAfter(), from.undoAfter(),
				from.stepTimeout(), from.attempts(), new RemedyConfig.Brakes(brakes.maxUnhealthy(), brakes.atOnce(),
						brakes.burst(), brakes.refill(), brakes.backOff(), brakes.maxBackOff(), brakes.stormDelay()));
	}

	static Map<RemedyStep, String> scripts(MembershipRemediesProperties.Program program) {
		Map<RemedyStep, String> scripts = new EnumMap<>(RemedyStep.class);
		put(scripts, RemedyStep.ISOLATE, program.isolate());
		put(scripts, RemedyStep.RECOVER, program.recover());
		put(scripts, RemedyStep.UNDO, program.undo());
		return scripts;
	}

	private static void put(Map<RemedyStep, String> all, RemedyStep step, @Nullable String value) {
		if (value != null && StringUtils.hasText(value)) {
			all.put(step, value);
		}
	}

	static HttpRemedy http(MembershipRemediesProperties from) {
		MembershipRemediesProperties.Http http = from.http();
		Map<RemedyStep, String> targets = new EnumMap<>(RemedyStep.class);
		put(targets, RemedyStep.ISOLATE, http.isolate());
		put(targets, RemedyStep.RECOVER, http.recover());
		put(targets, RemedyStep.UNDO, http.undo());
		return valid("remedies.http", "Specify a URL, for example https://platform.example.com/restart.",
				() -> new HttpRemedy("http", uris(targets), StringUtils.hasText(http.token()) ? http.token() : null,
						from.stepTimeout()));
	}

	/** Parses URLs without including them in errors, because they may contain secrets. */
	private static Map<RemedyStep, URI> uris(Map<RemedyStep, String> texts) {
		Map<RemedyStep, URI> uris = new EnumMap<>(RemedyStep.class);
		texts.forEach((step, text) -> {
			try {
				uris.put(step, new URI(text.strip()));
			}
			catch (URISyntaxException ex) {
				throw new IllegalArgumentException("The URL for the step " + step.text() + " is malformed");
			}
		});
		return uris;
	}

	static <T> T valid(String setting, String action, Supplier<T> create) {
		try {
			return create.get();
		}
		catch (IllegalArgumentException ex) {
			throw new ConfigException(setting, String.valueOf(ex.getMessage()) + ".", action);
		}
	}

}
