package io.membership.spring.autoconfigure;

import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import javax.net.ssl.SSLEngine;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.TlsEngines;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.testing.ShiftedClock;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Hosts members for {@link TlsScaleTests}, and answers each command line with one line.
 * Each member has its own address and {@code SSLContext}, so none resumes the session of
 * another.
 */
final class TlsMembersProgram {

	static final String PASSWORD = "secret";

	private final List<Cluster> members = new ArrayList<>();

	private final Set<String> failed = ConcurrentHashMap.newKeySet();

	private final AtomicLong createdEngines = new AtomicLong();

	private final ShiftedClock clock = new ShiftedClock();

	private final KeyStore keys;

	private final DefaultSslBundleRegistry bundles;

	private final int port;

	private TlsMembersProgram(File keys, int port) throws Exception {
		this.keys = KeyStore.getInstance(keys, PASSWORD.toCharArray());
		this.bundles = new DefaultSslBundleRegistry("members", createBundle("old"));
		this.port = port;
	}

	public static void main(String[] args) throws Exception {
		PrintStream answers = System.out;
		System.setOut(System.err);
		LoggingSystem.get(TlsMembersProgram.class.getClassLoader()).setLogLevel(null, LogLevel.WARN);
		TlsMembersProgram program = new TlsMembersProgram(new File(args[0]), Integer.parseInt(args[1]));
		BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = commands.readLine(); line != null; line = commands.readLine()) {
			answers.println(program.runCommand(line.split(" ")));
		}
		System.exit(0);
	}

	private Object runCommand(String[] words) throws Exception {
		return switch (words[0]) {
			case "start" -> startMember(Integer.parseInt(words[1]));
			case "alive" -> this.members.stream()
				.allMatch((member) -> member.memberlist().count(MemberStatus.ALIVE) == Integer.parseInt(words[1]));
			case "detected" -> this.members.stream()
				.allMatch((member) -> member.member(words[1]).orElseThrow().status() == MemberStatus.FAILED);
			case "failed" -> String.join(" ", this.failed);
			case "engines" -> this.createdEngines;
			case "renew" -> {
				this.bundles.updateBundle("members", createBundle("renewed"));
				yield true;
			}
			case "expire" -> {
				Instant expiry = ((X509Certificate) this.keys.getCertificate("old")).getNotAfter().toInstant();
				this.clock.shift(Duration.between(Instant.parse(words[1]), expiry));
				yield true;
			}
			default -> throw new IllegalArgumentException(words[0]);
		};
	}

	private String startMember(int index) throws Exception {
		InetAddress address = InetAddress.getByName("127.1." + index / 250 + "." + (index % 250 + 1));
		TlsEngines engines = new CountingEngines(SslBundleEnginesTests.createEngines(this.bundles), this.createdEngines,
				this.clock);
		Cluster member = Cluster.create(ClusterConfig.of(MemberlistConfig.lan("member-" + index)
			.withNetwork((network) -> network.withBindAddress(address).withBindPort(this.port))
			.withTransport((transport) -> transport.withTls(engines))));
		member.subscribe((event) -> {
			if (event instanceof SerfEvent.MembersChanged changed && changed.type() == MemberChange.FAILED) {
				changed.members().forEach((gone) -> this.failed.add(gone.name()));
			}
		});
		member.start();
		this.members.add(member);
		if (index > 0) {
			// the first handshake of a JVM can time out on a busy machine
			List<String> seeds = List.of("127.1.0.1:" + this.port);
			eventually(() -> assertThat(member.join(seeds, true).join().failures()).isEmpty());
		}
		return member.name();
	}

	private SslBundle createBundle(String alias) throws Exception {
		char[] password = PASSWORD.toCharArray();
		KeyStore own = KeyStore.getInstance("JKS");
		own.load(null, null);
		own.setKeyEntry(alias, this.keys.getKey(alias, password), password, this.keys.getCertificateChain(alias));
		KeyStore trusted = KeyStore.getInstance("JKS");
		trusted.load(null, null);
		trusted.setCertificateEntry("authority", this.keys.getCertificate("authority"));
		return SslBundle.of(SslStoreBundle.of(own, PASSWORD, trusted), SslBundleKey.of(PASSWORD));
	}

	private record CountingEngines(TlsEngines delegate, AtomicLong created, Clock clock) implements TlsEngines {

		@Override
		public SSLEngine create(InetSocketAddress peer) {
			this.created.incrementAndGet();
			return this.delegate.create(peer);
		}

		@Override
		public long generation() {
			return this.delegate.generation();
		}

		@Override
		public Optional<Instant> expiry() {
			return this.delegate.expiry();
		}

	}

}
