package io.membership.limits;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Base64;
import java.util.List;

import io.membership.Keyring;
import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.TestTls;
import io.membership.testing.TestCertificates;

/** The ways to keep outsiders out of a cluster. */
enum ProtectedSetup {

	UDP_WITH_KEY, TCP_WITH_KEY, TLS;

	static final Keyring KEYRING = Keyring.ofBase64(List.of(Base64.getEncoder().encodeToString(new byte[32])));

	MemberlistConfig config(String name) throws IOException {
		MemberlistConfig config = MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			// All connections come from one address here, but a real flood can have
			// several.
			.withTransport((transport) -> transport.withMaxInboundStreamsPerAddress(transport.maxInboundStreams())
				.withPackets((this == UDP_WITH_KEY) ? PacketProtocol.UDP : PacketProtocol.TCP));
		if (this == TLS) {
			TlsEngines engines = TestTls.engines(TestCertificates.MEMBER);
			return config.withTransport((transport) -> transport.withTls(engines));
		}
		return config.withEncryption((encryption) -> encryption.withKeyring(KEYRING));
	}

}
