package io.membership.spring.autoconfigure;

import java.util.List;
import java.util.function.BooleanSupplier;

import io.membership.ConfigException;
import io.membership.gossip.Memberlist;
import io.membership.spring.internal.context.EncryptionKeys;
import io.membership.spring.internal.properties.MembershipProperties;

import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.StringUtils;

/**
 * Fails the startup if the properties configure keys, TLS or allowed networks, but the
 * member has none. It inspects the member itself, because customizers and the
 * application's beans can replace the settings that were derived from the properties.
 */
record ProtectionCheck(MembershipProperties properties, Binder binder, Memberlist member) {

	void verify() {
		Boolean required = this.properties.encryption().required();
		rejectIf("encryption.required", Boolean.TRUE.equals(required) && lacksKey());
		rejectIf("encryption.keys", !this.properties.encryption().keys().isEmpty() && lacksKey());
		rejectIf("encryption.keyring-file", this.properties.encryption().keyringFile() != null && lacksKey());
		rejectIf("ssl.bundle", hasValue("ssl.bundle", false) && this.member.config().transport().tls() == null);
		rejectIf("transport.cidrs-allowed", hasValue("transport.cidrs-allowed", false)
				&& this.member.config().transport().cidrsAllowed().isEmpty());
		if (!Boolean.FALSE.equals(required)) {
			rejectEmpty("encryption.keys", this::lacksKey, EncryptionKeys.KEY_FORMAT_ADVICE);
			BooleanSupplier plaintext = () -> lacksKey() && !this.member.isEncrypted();
			rejectEmpty("ssl.bundle", plaintext, "Set it to the name of an SSL bundle.");
			rejectEmpty("ssl.peer-name", () -> hasValue("ssl.bundle", false) && !this.properties.ssl().verifyAddress(),
					"Set it to the name that the certificates of all members share.");
			rejectEmpty("encryption.keyring-file", plaintext, "Set it to the path of the file.");
		}
	}

	private boolean lacksKey() {
		return this.member.config().encryption().keyring().isEmpty();
	}

	private static void rejectIf(String setting, boolean dropped) {
		if (dropped) {
			throw new ConfigException(setting, "it is set, but a bean has created the member's settings without it.",
					"Apply it in the bean that defines or customizes the settings, or remove the property.");
		}
	}

	/**
	 * Rejects a property that is set but empty, if that leaves the member unprotected.
	 * Shells and Docker Compose turn a missing variable into an empty value, so a
	 * forgotten secret would otherwise disable the protection silently.
	 */
	private void rejectEmpty(String setting, BooleanSupplier unprotected, String advice) {
		if (!hasValue(setting, true) && unprotected.getAsBoolean()) {
			throw new ConfigException(setting, "it is set, but empty.",
					advice + " To run without it, remove the property or set membership.encryption.required=false.");
		}
	}

	private boolean hasValue(String setting, boolean ifUnset) {
		BindResult<List<String>> values = this.binder.bind("membership." + setting, Bindable.listOf(String.class));
		return values.isBound() ? values.get().stream().anyMatch(StringUtils::hasText) : ifUnset;
	}

}
