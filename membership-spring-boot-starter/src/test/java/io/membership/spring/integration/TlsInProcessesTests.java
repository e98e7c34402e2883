package io.membership.spring.integration;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.testing.ApplicationProcess;
import io.membership.testing.ProgramResult;
import io.membership.testing.TestApplications;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application process that has the gossip key, but whose certificate is refused,
 * expires or loses its authority, and what another member sees of it.
 */
@Tag("slow")
class TlsInProcessesTests {

	private static final String PASSWORD = "secret";

	@TempDir
	private Path folder;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(HeldApplication.class);

	private Cluster member;

	private ApplicationProcess peer;

	@BeforeEach
	void createAuthorities() throws Exception {
		keytool("ours", "-ext", "bc:c");
		keytool("theirs", "-ext", "bc:c");
		issue("member", "ours", Duration.ofHours(1));
		trust("peer", "ours", "theirs");
	}

	@AfterEach
	void end() {
		if (this.peer != null) {
			this.peer.close();
		}
	}

	@Test
	void theEndpointNamesAServerOnlyCertificateAndTheHttpPortOfASeed() throws Exception {
		startMember("ours");
		issue("peer", "ours", Duration.ofHours(1), "-ext", "eku=serverAuth");
		startPeer();
		JsonNode first = this.peer.actuator().get("clusterdiagnosis").path("findings").path(0);
		assertThat(first.toString()).contains("lacks clientAuth", "membership.ssl.bundle");
		assertThat(Instant.parse(first.path("at").asString())).isBeforeOrEqualTo(Instant.now());
		String http = "127.0.0.1:" + this.peer.httpPort();
		assertThat(this.member.memberlist().join(List.of(http)).join().failures().get(http))
			.contains("is an HTTP port");
	}

	@Test
	void aMemberWithARefusedCertificateIsNeverListedEvenAfterADiagnosis() throws Exception {
		startMember("ours");
		issue("peer", "theirs", Duration.ofHours(1));
		startPeer();
		assertThat(this.peer.actuator().get("clusterdiagnosis").toString()).contains("certificates");
		await("the refusal").until(() -> this.peer.log().contains("has not joined its cluster"));
		await("no admission").during(Duration.ofSeconds(5)).until(() -> this.member.allMembers().size() == 1);
		assertThat(gauge("membership.certificate.expiry")).isBetween(3000.0, 3600.0);
	}

	@Test
	void aMemberThatRestartsAtItsAddressWithARefusedCertificateStaysFailed() throws Exception {
		startMember("ours");
		issue("peer", "ours", Duration.ofHours(1));
		startPeer();
		awaitStatus(MemberStatus.ALIVE);
		this.peer.kill();
		issue("peer", "theirs", Duration.ofHours(1));
		this.peer.launch();
		awaitStatus(MemberStatus.FAILED);
		await("the refusal").until(() -> this.peer.log().contains("do not accept each other's certificates"));
		assertStaysFailed();
	}

	@Test
	void aTrustedMemberSurvivesAReloadAndLeavesOnSigterm() throws Exception {
		startMember("ours");
		issue("peer", "ours", Duration.ofHours(1));
		startPeer();
		awaitStatus(MemberStatus.ALIVE);
		trust("peer", "ours");
		await("the reload").until(() -> this.peer.log().contains("use the reloaded SSL bundle"));
		await("no failure").failFast(() -> hasStatus(MemberStatus.FAILED))
			.during(Duration.ofSeconds(15))
			.until(() -> !hasStatus(MemberStatus.FAILED));
		this.peer.process().terminate();
		awaitStatus(MemberStatus.LEFT);
	}

	@Test
	void aMemberFailsWithinAMinuteAfterItsCertificateExpires() throws Exception {
		startMember("ours");
		Instant expiry = issue("peer", "ours", Duration.ofSeconds(60));
		startPeer();
		awaitStatus(MemberStatus.ALIVE);
		awaitStatus(MemberStatus.FAILED);
		assertThat(Instant.now()).isBetween(expiry, expiry.plusSeconds(60));
		assertStaysFailed();
	}

	@Test
	void aMemberFailsWithinAMinuteAfterItsAuthorityIsRemoved() throws Exception {
		startMember("ours", "theirs");
		issue("peer", "theirs", Duration.ofHours(1));
		startPeer();
		awaitStatus(MemberStatus.ALIVE);
		await("an answer").ignoreExceptions()
			.until(() -> this.member.memberlist()
				.ping(this.member.memberlist().gossipMember("peer").orElseThrow())
				.join()
				.toNanos() > 0);
		Instant removal = Instant.now();
		trust("member", "ours");
		awaitStatus(MemberStatus.FAILED);
		assertThat(Instant.now()).isBefore(removal.plusSeconds(60));
		assertStaysFailed();
	}

	private void awaitStatus(MemberStatus status) {
		await("the status " + status).until(() -> hasStatus(status));
	}

	private void assertStaysFailed() {
		await("no return").failFast(() -> !hasStatus(MemberStatus.FAILED))
			.during(Duration.ofSeconds(8))
			.until(() -> hasStatus(MemberStatus.FAILED));
	}

	private boolean hasStatus(MemberStatus status) {
		return this.member.member("peer").filter((seen) -> seen.status() == status).isPresent();
	}

	private double gauge(String name) {
		return this.applications.get("member").getBean(MeterRegistry.class).get(name).gauge().value();
	}

	private void startMember(String... authorities) throws Exception {
		trust("member", authorities);
		String[] properties = properties("member").entrySet().stream().map(Object::toString).toArray(String[]::new);
		this.member = this.applications.run(properties).getBean(Cluster.class);
	}

	private void startPeer() {
		Map<String, Object> properties = properties("peer");
		properties.putAll(Map.of("membership.join", Addresses.format(this.member.memberlist().localMember().address()),
				"management.endpoints.web.exposure.include", "clusterdiagnosis",
				"management.endpoint.clusterdiagnosis.access", "unrestricted"));
		// Otherwise, a peer whose certificate is refused would not start.
		properties.put("membership.wait-for-join", "0s");
		this.peer = new ApplicationProcess(this.folder, "peer", HeldApplication.class.getName(),
				System.getProperty("java.class.path"), properties);
		this.peer.start();
	}

	private Map<String, Object> properties(String name) {
		String bundle = "spring.ssl.bundle.jks.members.";
		Map<String, Object> properties = new LinkedHashMap<>(Map.of("membership.node-name", name,
				"membership.encryption.keys", Base64.getEncoder().encodeToString(new byte[32]), "membership.ssl.bundle",
				"members", "membership.seeds.retry.max-delay", "2s", "spring.ssl.bundle.watch.file.quiet-period",
				"200ms"));
		properties.putAll(Map.of(bundle + "reload-on-update", true, bundle + "keystore.location",
				"file:" + store(name, "key"), bundle + "keystore.password", PASSWORD, bundle + "truststore.location",
				"file:" + store(name, "trust"), bundle + "truststore.password", PASSWORD));
		return properties;
	}

	/** Writes the key store of a member, and returns the expiry of its certificate. */
	private Instant issue(String name, String authority, Duration validity, String... extensions) throws Exception {
		String alias = name + "-" + authority;
		List<String> options = new ArrayList<>(List.of("-signer", authority, "-startdate",
				"-" + Duration.ofDays(1).minus(validity).toSeconds() + "S"));
		options.addAll(List.of(extensions));
		keytool(alias, options.toArray(String[]::new));
		KeyStore all = allKeys();
		KeyStore own = emptyStore();
		own.setKeyEntry(name, all.getKey(alias, PASSWORD.toCharArray()), PASSWORD.toCharArray(),
				all.getCertificateChain(alias));
		write(own, store(name, "key"));
		return ((X509Certificate) all.getCertificate(alias)).getNotAfter().toInstant();
	}

	private void trust(String name, String... authorities) throws Exception {
		KeyStore trusted = emptyStore();
		for (String authority : authorities) {
			trusted.setCertificateEntry(authority, allKeys().getCertificate(authority));
		}
		write(trusted, store(name, "trust"));
	}

	private void keytool(String alias, String... options) {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias",
						alias, "-keyalg", "EC", "-dname", "CN=" + alias, "-validity", "1", "-keystore",
						this.folder.resolve("all.p12").toString(), "-storepass", PASSWORD));
		command.addAll(List.of(options));
		ProgramResult made = ProgramResult.of(command.toArray(String[]::new));
		assertThat(made.isSuccess()).as(made.output()).isTrue();
	}

	private KeyStore allKeys() throws Exception {
		return KeyStore.getInstance(this.folder.resolve("all.p12").toFile(), PASSWORD.toCharArray());
	}

	private Path store(String name, String kind) {
		return this.folder.resolve(name + "-stores").resolve(kind + ".p12");
	}

	private static KeyStore emptyStore() throws Exception {
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		return store;
	}

	private static void write(KeyStore store, Path file) throws Exception {
		Files.createDirectories(file.getParent());
		try (OutputStream out = Files.newOutputStream(file)) {
			store.store(out, PASSWORD.toCharArray());
		}
	}

}
