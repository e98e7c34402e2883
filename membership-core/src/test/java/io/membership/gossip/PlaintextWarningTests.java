package io.membership.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.function.UnaryOperator;

import ch.qos.logback.classic.Level;
import io.membership.Keyring;
import io.membership.gossip.internal.node.GossipCore;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A member that other hosts reach without encryption says so when it starts. */
class PlaintextWarningTests {

	@AutoClose
	private final RecordedLog log = new RecordedLog(GossipCore.class.getName(), Level.INFO);

	@Test
	@Verifies("security-plaintext-warning")
	void anExternallyReachablePortCausesAWarningEvenIfOnlyLoopbackIsAdvertised() throws IOException {
		assertThat(warnings(null, (config) -> config.withEncryption((encryption) -> encryption.withRequired(false))))
			.singleElement()
			.asString()
			.contains("Gossip is not encrypted")
			.contains("membership.encryption.keys");
	}

	@Test
	void aLoopbackPortCausesNoWarning() throws IOException {
		assertThat(warnings(InetAddress.getLoopbackAddress(), (config) -> config)).isEmpty();
	}

	@Test
	void encryptedTrafficCausesNoWarning() throws IOException {
		assertThat(warnings(null,
				(config) -> config
					.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(new byte[16]))))))
			.isEmpty();
	}

	@Test
	void theStartupMessageNamesTheCluster() throws IOException {
		warnings(InetAddress.getLoopbackAddress(), (config) -> config.withLabel("shop"));
		assertThat(this.log.messages())
			.anyMatch((line) -> line.matches("Cluster member a started at .* in cluster 'shop'"));
	}

	@Test
	void simulatedMembersCauseNoWarning() {
		Memberlists.cluster(1).form(3);
		assertThat(this.log.messagesAt(Level.WARN)).isEmpty();
	}

	private List<String> warnings(InetAddress bind, UnaryOperator<MemberlistConfig> more) throws IOException {
		MemberlistConfig config = MemberlistConfig.local("a")
			.withNetwork((network) -> network.withBindAddress(bind)
				.withBindPort(0)
				.withAdvertiseAddress(InetAddress.getLoopbackAddress()));
		try (NettyTransportFactory transports = new NettyTransportFactory();
				Memberlist list = InternalMemberlist.create(more.apply(config), Delegates.none(), transports)) {
			list.start();
		}
		return this.log.messagesAt(Level.WARN);
	}

}
