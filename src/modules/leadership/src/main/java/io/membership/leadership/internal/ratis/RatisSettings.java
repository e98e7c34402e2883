package io.membership.leadership.internal.ratis;

import java.time.Duration;
import java.util.function.Consumer;

import io.membership.leadership.internal.consensus.AddressBook;
import org.apache.ratis.conf.RaftProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;

/**
 * Settings of the engine.
 *
 * @param addresses the current address of each voter
 * @param electionTimeout a voter that hears no leader for this time, and up to twice as
 * long, starts an election
 * @param requestTimeout longest time to wait for the answer of one voter
 * @param ssl the certificates for mutual TLS, or {@code null} for plain text
 * @param customizer changes the properties of Ratis last
 */
public record RatisSettings(AddressBook addresses, Duration electionTimeout, Duration requestTimeout,
		@Nullable SslBundle ssl, Consumer<RaftProperties> customizer) {
}
