package io.membership.gossip.internal.config;

import java.time.Duration;
import java.util.List;

import io.membership.ConfigException;
import io.membership.PacketProtocol;
import io.membership.gossip.TransportConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link TransportConfig}. */
@Value.Immutable
public abstract class DefaultTransportConfig implements TransportConfig, SettingRules.Group {

	public static TransportConfig defaults() {
		return ImmutableTransportConfig.builder()
			.tcpTimeout(Duration.ofSeconds(10))
			.compression(true)
			.cidrsAllowed(List.of())
			.skipInboundLabelCheck(false)
			.maxInboundStreams(512)
			.maxInboundStreamsPerAddress(64)
			.inboundByteBudget(64L * 1024 * 1024)
			.build();
	}

	@Value.Check
	DefaultTransportConfig copyCollections() {
		return ImmutableTransportConfig.copyOf(this).withCidrsAllowed(List.copyOf(cidrsAllowed()));
	}

	@Override
	public void check() {
		SettingRules.requirePositive("transport.tcp-timeout", tcpTimeout());
		SettingRules.requireBetween("transport.max-inbound-streams", maxInboundStreams(), 1, 65535);
		SettingRules.requireBetween("transport.max-inbound-streams-per-address", maxInboundStreamsPerAddress(), 1,
				65535);
		if (tls() != null && packets() == PacketProtocol.UDP) {
			throw new ConfigException("transport.packets", "it is udp, but TLS cannot protect UDP packets.",
					"Remove it: with TLS, packets travel by TCP.");
		}
		if (inboundByteBudget() < 1024 * 1024) {
			throw new ConfigException("TransportConfig.inboundByteBudget",
					inboundByteBudget() + " bytes is too little.", "Set at least 1 MiB.");
		}
	}

}
