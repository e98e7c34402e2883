package io.membership.gossip.internal.config;

import java.time.Duration;
import java.util.List;

import io.membership.ConfigException;
import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.gossip.CidrBlock;
import io.membership.gossip.TransportConfig;
import io.membership.internal.SettingRules;
import org.jspecify.annotations.Nullable;

/** The values of {@link TransportConfig}. */
public record DefaultTransportConfig(Duration tcpTimeout, boolean compression, List<CidrBlock> cidrsAllowed,
		boolean skipInboundLabelCheck, int maxInboundStreams, int maxInboundStreamsPerAddress, long inboundByteBudget,
		@Nullable TlsEngines tls, @Nullable PacketProtocol packets) implements TransportConfig, SettingRules.Group {

	public static final TransportConfig DEFAULT = new DefaultTransportConfig(Duration.ofSeconds(10), true, List.of(),
			false, 512, 64, 64L * 1024 * 1024, null, null);

	public DefaultTransportConfig {
		cidrsAllowed = List.copyOf(cidrsAllowed);
	}

	@Override
	public void check() {
		SettingRules.positive("transport.tcp-timeout", this.tcpTimeout);
		SettingRules.between("transport.max-inbound-streams", this.maxInboundStreams, 1, 65535);
		SettingRules.between("transport.max-inbound-streams-per-address", this.maxInboundStreamsPerAddress, 1, 65535);
		if (this.tls != null && this.packets == PacketProtocol.UDP) {
			throw new ConfigException("transport.packets", "it is udp, but TLS cannot protect UDP packets.",
					"Remove it: with TLS, packets travel by TCP.");
		}
		if (this.inboundByteBudget < 1024 * 1024) {
			throw new ConfigException("TransportConfig.inboundByteBudget",
					this.inboundByteBudget + " bytes is too little.", "Set at least 1 MiB.");
		}
	}

}
