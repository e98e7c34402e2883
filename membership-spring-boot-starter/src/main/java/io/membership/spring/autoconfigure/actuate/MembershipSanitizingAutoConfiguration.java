package io.membership.spring.autoconfigure.actuate;

import java.util.Locale;
import java.util.regex.Pattern;

import io.membership.internal.spi.Secrets;

import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration that hides the encryption keys and other secrets in Boot's
 * {@code env} and {@code configprops} endpoints, even if these are configured to show
 * values. Also active when the member is disabled, because the keys may still be set.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass(SanitizingFunction.class)
public final class MembershipSanitizingAutoConfiguration {

	private static final Pattern NOT_A_LETTER = Pattern.compile("[^a-z]");

	private static final Pattern TAG_OR_METADATA = Pattern.compile("membership(servicesregistration)?(tags|metadata)");

	@Bean
	@ConditionalOnMissingBean(name = "membershipKeysSanitizingFunction")
	SanitizingFunction membershipKeysSanitizingFunction() {
		return SanitizingFunction.sanitizeValue()
			.ifMatches((data) -> isSecretProperty(data.getKey(), String.valueOf(data.getValue())));
	}

	/** Matches property names in the notation of a file, or of the environment. */
	private static boolean isSecretProperty(String name, String value) {
		String letters = NOT_A_LETTER.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
		if (TAG_OR_METADATA.matcher(letters).lookingAt()) {
			return Secrets.isSecret(name, value);
		}
		return letters.startsWith("membership") && (letters.contains("encryptionkey") || letters.contains("rpcauthkey")
				|| letters.contains("consultoken"));
	}

}
