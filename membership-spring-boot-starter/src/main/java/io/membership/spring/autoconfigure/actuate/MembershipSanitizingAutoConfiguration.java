package io.membership.spring.autoconfigure.actuate;

import java.util.Locale;

import io.membership.internal.Secrets;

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

	@Bean
	@ConditionalOnMissingBean(name = "membershipKeysSanitizingFunction")
	SanitizingFunction membershipKeysSanitizingFunction() {
		return SanitizingFunction.sanitizeValue()
			.ifMatches((data) -> isSecretProperty(data.getKey(), String.valueOf(data.getValue())));
	}

	/** Matches property names in the notation of a file, or of the environment. */
	private static boolean isSecretProperty(String name, String value) {
		String letters = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
		if (letters.matches("membership(servicesregistration)?(tags|metadata).*")) {
			return Secrets.isSecret(name, value);
		}
		return letters.startsWith("membership") && (letters.contains("encryptionkey") || letters.contains("rpcauthkey")
				|| letters.contains("consultoken"));
	}

}
