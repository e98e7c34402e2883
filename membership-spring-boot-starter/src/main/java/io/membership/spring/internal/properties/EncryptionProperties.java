package io.membership.spring.internal.properties;

import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Encryption of the member's traffic.
 *
 * @param keys Comma-separated list of keys of 16, 24 or 32 bytes in Base64, the same in
 * the whole cluster. The first key encrypts, all of them decrypt. An empty value fails
 * the startup, unless encryption.required is false.
 * @param required Whether the member needs a key. If unset, a member without a key or TLS
 * listens only on the loopback interface, and does not start if its addresses or seeds
 * lead beyond it. If true, it never starts without a key. If false, it uses plaintext on
 * any network, and any host that reaches its port can act as a member.
 * @param verifyIncoming Whether the member refuses plaintext once it has a key. Set it to
 * false only while you enable encryption on a running cluster; while it is false, any
 * host that reaches the port can inject messages.
 * @param verifyOutgoing Whether the member encrypts everything that it sends once it has
 * a key. Set it to false only while you enable encryption on a running cluster.
 * @param keyringFile File in which the member keeps its keys, so that keys installed or
 * removed at runtime survive a restart. Once the file exists, its keys take precedence
 * over encryption.keys. Requires Serf's protocol.
 */
public record EncryptionProperties(@DefaultValue List<String> keys, @Nullable Boolean required,
		@DefaultValue("true") boolean verifyIncoming, @DefaultValue("true") boolean verifyOutgoing,
		@Nullable Path keyringFile) {

	@Override
	public String toString() {
		return "EncryptionProperties[keys=" + this.keys.size() + " hidden, required=" + this.required
				+ ", verifyIncoming=" + this.verifyIncoming + ", verifyOutgoing=" + this.verifyOutgoing
				+ ", keyringFile=" + this.keyringFile + "]";
	}

}
