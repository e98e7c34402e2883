package io.membership.gossip;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import javax.net.ssl.SSLEngine;

import ch.qos.logback.classic.Level;
import io.membership.Addresses;
import io.membership.TlsEngines;
import io.membership.gossip.internal.advice.CertificateAdvice;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.diagnosis.Diagnoser;
import io.membership.gossip.internal.diagnosis.Findings;
import io.membership.gossip.internal.sync.Reconnector;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Tags;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Eventually;
import io.membership.testing.Ports;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The first finding names a mistake and its property, and ends with its cause. */
class MistakeTests {

	private static final String SEED = "10.0.0.1:7946";

	private final SimulatedCluster cluster = Memberlists.cluster(35);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aWrongClusterNameIsReportedByTheMemberThatJoins(boolean encrypted) {
		this.cluster.startMemberlist("a", (config) -> key(config, encrypted).withLabel("red"));
		assertThat(first(join("b", (config) -> key(config, encrypted).withLabel("blue"))))
			.isEqualTo(SEED + " belongs to a cluster of another name. Compare membership.cluster-name of both members."
					+ " It may also be a Serf agent, which cannot have a cluster name.");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anUnreachableAdvertisedAddressIsReportedAndLogged(boolean encrypted) {
		try (RecordedLog log = new RecordedLog(Diagnoser.class.getName())) {
			this.cluster.startMemberlist("a", (config) -> key(config, encrypted));
			InetAddress nowhere = new InetSocketAddress("10.9.9.9", 1).getAddress();
			SimulatedMember b = join("b",
					(config) -> key(config, encrypted).withNetwork((network) -> network.withAdvertiseAddress(nowhere)));
			for (int i = 0; i < 10; i++) {
				assertThat(first(b)).contains("cannot be reached at the address that it advertises, 10.9.9.9:7946",
						"membership.advertise-address");
				this.cluster.advance(Duration.ofSeconds(7));
			}
			assertThat(log.messagesAt(Level.WARN)).singleElement().asString().contains("membership.advertise-address");
		}
	}

	@Test
	void aDuplicateNameIsReportedOnBothSides() {
		SimulatedMember a = this.cluster.start("a");
		assertThat(first(join("b", (config) -> config.withName("a")))).contains("already in use at " + SEED,
				"membership.node-name");
		assertThat(first(a)).contains("10.0.0.2:7946 claims the name", "membership.node-name");
	}

	@Test
	void anotherProtocolIsReported() {
		this.cluster.startMemberlist("a", (config) -> config
			.withVersions((versions) -> versions.withDelegateMin(2).withDelegateMax(5).withDelegateCurrent(5)));
		assertThat(first(join("b", (config) -> config))).contains("another version of the protocol",
				"membership.protocol");
	}

	@ParameterizedTest
	@CsvSource({ "consul, is a Consul agent of datacenter dc1 and has not accepted",
			"nomad, is a Nomad server and has not accepted",
			"web, 'responds, but does not list this member as alive'" })
	void aSeedThatAnswersTheJoinAndThenRefusesItIsReportedAndLogged(String role, String problem) {
		try (RecordedLog log = new RecordedLog(Diagnoser.class.getName());
				RecordedLog joins = new RecordedLog(Reconnector.class.getName())) {
			this.cluster.startMemberlist("a", (config) -> config
				.withMetadata(Tags.encode(Map.of("role", role, "dc", "dc1", "build", "1", "vsn", "2"), 5))
				.withTransport((transport) -> transport.withCidrsAllowed(List.of(CidrBlock.parse("10.0.0.1/32")))));
			SimulatedMember b = join("b", (config) -> config);
			this.cluster.advance(Duration.ofSeconds(15));
			assertThat(log.messagesAt(Level.WARN)).singleElement()
				.asString()
				.contains("no other member has contacted it", problem);
			assertThat(joins.messagesAt(Level.INFO).get(0))
				.startsWith(role.equals("web") ? "Joined the cluster" : "Reached a ");
			assertThat(first(b)).contains(problem);
		}
	}

	@Test
	void aMisconfigurationIsReportedBeforeASeedThatIsDown() {
		this.cluster.startMemberlist("a", (config) -> key(config, true));
		assertThat(first(this.cluster.startMemberlist("b",
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.9:7946", SEED))))))
			.contains("this member has no key");
	}

	@Test
	void aRefusalHasATimestampAndExpires() {
		SimulatedMember a = this.cluster.startMemberlist("a", (config) -> key(config, true));
		this.cluster.await(this.cluster.start("b").join(a));
		this.cluster.advance(Duration.ofSeconds(20));
		Diagnosis diagnosis = diagnose(a);
		assertThat(diagnosis.findings().get(0).problem()).contains("sends plaintext");
		assertThat(Duration.between(diagnosis.findings().get(0).at(), diagnosis.condition().clock()).toSeconds())
			.isEqualTo(20);
		this.cluster.advance(Findings.MAX_OBSERVATION_AGE);
		assertThat(first(a)).startsWith("No member to join");
	}

	@Test
	void aRefusalEndsAsSoonAsThePeerHasJoined() {
		SimulatedMember a = this.cluster.startMemberlist("a", (config) -> config.withLabel("red"));
		SimulatedMember wrong = join("b", (config) -> config);
		assertThat(first(a)).contains("another name");
		this.cluster.await(wrong.memberlist().shutdown());
		this.cluster.await(this.cluster
			.startMemberlist("c", wrong.address(), (config) -> config.withLabel("red"), Delegates.none())
			.join(a));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(diagnose(a).findings()).isEmpty();
	}

	@Test
	void findingsAboutBlockedUdpAndAPauseClearWithTheirCauses() {
		SimulatedMember a = this.cluster.start("a");
		SimulatedMember b = join("b", (config) -> config);
		this.cluster.simulation().network().inbound(a.address(), LinkConditions.GOOD.withPacketsBlocked());
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(first(b)).contains("but not by UDP", "membership.bind-port");
		this.cluster.simulation().network().inbound(a.address(), LinkConditions.GOOD);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(diagnose(b).findings()).isEmpty();
		b.pause(Duration.ofSeconds(5));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(first(b)).contains("was stalled");
		this.cluster.advance(Findings.MAX_OBSERVATION_AGE);
		assertThat(diagnose(b).findings()).isEmpty();
	}

	@Test
	void aDiagnosisAddsNoMemberOnEitherSide() {
		SimulatedMember b = this.cluster.startMemberlist("b",
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.2:7946"))
					.withRetry((retry) -> retry.withEnabled(false))));
		this.cluster.advance(Duration.ofSeconds(15));
		SimulatedMember a = this.cluster.start("a");
		assertThat(first(b)).contains("has not joined it yet");
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(a.memberlist().gossipMembers()).hasSize(1);
		assertThat(b.memberlist().gossipMembers()).hasSize(1);
	}

	@ParameterizedTest
	@CsvSource({ "HTTP/1.1 400 Bad Request, is an HTTP port", "SSH-2.0-Server, not in the gossip protocol",
			"'', closes the connection without an answer" })
	@Tag("ci")
	void anotherProgramAtTheSeedAddressIsDescribed(String response, String problem) throws Exception {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		try (ServerSocket server = new ServerSocket(Ports.reserve(), 10, loopback);
				Memberlist member = InternalMemberlist.create(
						MemberlistConfig.lan("a")
							.withEncryption((encryption) -> encryption.withRequired(false))
							.withNetwork((network) -> network.withBindAddress(loopback).withBindPort(0))
							.withSeeds((seeds) -> seeds.withAddresses(
									List.of(Addresses.format((InetSocketAddress) server.getLocalSocketAddress())))),
						Delegates.none(), new NettyTransportFactory())) {
			new Thread(() -> respond(server, response)).start();
			member.start();
			Eventually.eventually(() -> assertThat(member.diagnose().get().findings()).first()
				.asString()
				.contains(problem, "membership.join"));
		}
	}

	@ParameterizedTest
	@CsvSource({ "server-only, 2100, lacks clientAuth", "client-only, 2100, lacks serverAuth",
			"server-only, 2200, expired at" })
	void anUnsuitableCertificateIsReported(String file, String year, String problem) throws Exception {
		X509Certificate certificate;
		try (InputStream pem = getClass().getResourceAsStream(file + ".pem")) {
			certificate = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
		}
		assertThat(CertificateAdvice.checkLocalCertificate(new TlsEngines() {

			@Override
			public SSLEngine create(InetSocketAddress peer) {
				throw new UnsupportedOperationException();
			}

			@Override
			public List<X509Certificate> certificates() {
				return List.of(certificate);
			}

		}, Instant.parse(year + "-01-01T00:00:00Z"))).asString().contains(problem, "membership.ssl.bundle");
	}

	@ParameterizedTest
	@CsvSource({ "PKIX path building failed, true, This member rejects the peer's",
			"Received fatal alert: certificate_unknown, false, The peer rejects this member's",
			"Received fatal alert: protocol_version, false, handshake has failed: Received fatal alert: protocol_version" })
	void aFailedHandshakeReportsWhichSideRejectedWhat(String message, boolean local, String problem) {
		IOException failure = new FrameRefusedException(TransportDrop.TLS_REFUSED, message);
		failure.initCause(local ? new CertificateException(message) : null);
		assertThat(RefusalAdvice.of(failure, SEED, MemberlistConfig.lan("a"))).asString()
			.contains(problem, "membership.ssl.bundle");
	}

	private static void respond(ServerSocket server, String response) {
		while (!server.isClosed()) {
			try (Socket client = server.accept()) {
				client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
				client.shutdownOutput();
				client.getInputStream().transferTo(OutputStream.nullOutputStream());
			}
			catch (IOException ex) {
				// the member has reset the connection, or the test is over
			}
		}
	}

	private SimulatedMember join(String name, UnaryOperator<MemberlistConfig> settings) {
		SimulatedMember member = this.cluster.startMemberlist(name,
				(config) -> settings.apply(config).withSeeds((seeds) -> seeds.withAddresses(List.of(SEED))));
		this.cluster.advance(Duration.ofSeconds(2));
		return member;
	}

	private String first(SimulatedMember member) {
		return diagnose(member).findings().stream().findFirst().map(String::valueOf).orElse("none");
	}

	private Diagnosis diagnose(SimulatedMember member) {
		return this.cluster.await(member.memberlist().diagnose());
	}

	private static MemberlistConfig key(MemberlistConfig config, boolean encrypted) {
		return encrypted ? config.withEncryption((encryption) -> encryption.withKeyring(TrafficTests.key(1))) : config;
	}

}
