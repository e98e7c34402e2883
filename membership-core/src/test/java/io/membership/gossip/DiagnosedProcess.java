package io.membership.gossip;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;

import io.membership.Keyring;
import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.cluster.ClusterConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;

/** A member in a separate JVM that prints its first finding repeatedly. */
public final class DiagnosedProcess {

	static final String PASSWORD = "secret";

	static final String FINDING = "first finding: ";

	private DiagnosedProcess() {
	}

	/** Takes settings in the form {@code name=value}. */
	public static void main(String[] arguments) throws Exception {
		Map<String, String> settings = new HashMap<>();
		Stream.of(arguments)
			.map((argument) -> argument.split("=", 2))
			.forEach((pair) -> settings.put(pair[0], pair[1]));
		MemberlistConfig config = config(settings);
		Map<String, String> tags = settings.containsKey("dc") ? Map.of("role", "node", "dc", settings.get("dc"))
				: Map.of();
		try (Membership member = settings.containsKey("memberlist")
				? InternalMemberlist.create(config, Delegates.none(), new NettyTransportFactory())
				: InternalCluster.create(ClusterConfig.of(config).withTags(tags), new NettyTransportFactory())) {
			member.start();
			System.out.println("started");
			while (settings.containsKey("join")) {
				List<Diagnosis.Finding> findings = member.memberlist().diagnose().get().findings();
				System.out.println(FINDING + (findings.isEmpty() ? "none" : findings.get(0)));
				TimeUnit.MILLISECONDS.sleep(500);
			}
			Thread.currentThread().join();
		}
	}

	private static MemberlistConfig config(Map<String, String> settings) throws Exception {
		InetAddress bind = InetAddress.getByName(settings.getOrDefault("bind", "127.0.0.1"));
		InetAddress advertise = settings.containsKey("advertise") ? InetAddress.getByName(settings.get("advertise"))
				: null;
		TlsEngines tls = settings.containsKey("keystore")
				? engines(Path.of(settings.get("keystore")), Path.of(settings.get("truststore"))) : null;
		return MemberlistConfig.lan(settings.get("name"))
			.withEncryption((encryption) -> encryption.withRequired(false))
			.withLabel(settings.getOrDefault("label", ""))
			.withNetwork((network) -> network.withBindAddress(bind)
				.withBindPort(Integer.parseInt(settings.get("port")))
				.withAdvertiseAddress(advertise))
			.withSeeds((seeds) -> seeds
				.withAddresses(settings.containsKey("join") ? List.of(settings.get("join")) : List.of()))
			.withEncryption((encryption) -> encryption.withKeyring(settings.containsKey("key")
					? TrafficTests.key(Integer.parseInt(settings.get("key"))) : Keyring.empty()))
			.withTransport((transport) -> transport.withTls(tls)
				.withPackets(settings.containsKey("packets") ? PacketProtocol.valueOf(settings.get("packets")) : null));
	}

	private static TlsEngines engines(Path keystore, Path truststore) throws Exception {
		KeyStore own = KeyStore.getInstance(keystore.toFile(), PASSWORD.toCharArray());
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(own, PASSWORD.toCharArray());
		TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		trust.init(KeyStore.getInstance(truststore.toFile(), PASSWORD.toCharArray()));
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
		X509Certificate certificate = (X509Certificate) own.getCertificate(own.aliases().nextElement());
		return new TlsEngines() {

			@Override
			public SSLEngine create(InetSocketAddress peer) {
				return context.createSSLEngine();
			}

			@Override
			public List<X509Certificate> certificates() {
				return List.of(certificate);
			}

		};
	}

}
