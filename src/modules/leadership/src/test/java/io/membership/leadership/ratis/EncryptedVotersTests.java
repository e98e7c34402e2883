package io.membership.leadership.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

import io.membership.leadership.consensus.ConsensusClient;
import io.membership.leadership.table.Command;
import io.membership.leadership.table.CommandCodec;
import io.membership.testing.ProgramResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** Voters with certificates that name no host. */
@Tag("slow")
class EncryptedVotersTests {

	private static final byte[] TICK = CommandCodec.encode(new Command.Tick());

	@TempDir
	Path directory;

	@Test
	void onlyMembersWithACertificateOfTheClusterGetAnAnswer() throws IOException {
		SslBundle cluster = bundle("cluster");
		try (Voters voters = new Voters(this.directory, 3, cluster, (properties) -> {
		})) {
			voters.startAll();
			voters.leader();
			assertThat(answer(voters, cluster)).isNotEmpty();
			assertThatIOException().isThrownBy(() -> answer(voters, bundle("stranger")));
			assertThatIOException().isThrownBy(() -> answer(voters, null));
		}
	}

	private static byte[] answer(Voters voters, @Nullable SslBundle ssl) throws IOException {
		RatisSettings settings = new RatisSettings((voter) -> voters.port(voter).address(), Duration.ofSeconds(1),
				Duration.ofSeconds(1), ssl, (properties) -> {
				});
		try (RatisEngine engine = new RatisEngine(settings); ConsensusClient client = engine.connect(voters.group())) {
			return client.submit(TICK);
		}
	}

	private SslBundle bundle(String name) {
		Path file = this.directory.resolve(name + ".p12");
		ProgramResult made = ProgramResult.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
				"-genkeypair", "-alias", name, "-keyalg", "EC", "-dname", "CN=" + name, "-validity", "2", "-storetype",
				"PKCS12", "-keystore", file.toString(), "-storepass", "secret");
		assertThat(made.isSuccess()).as(made.output()).isTrue();
		JksSslStoreDetails store = new JksSslStoreDetails("PKCS12", null, file.toUri().toString(), "secret");
		return SslBundle.of(new JksSslStoreBundle(store, store));
	}

}
