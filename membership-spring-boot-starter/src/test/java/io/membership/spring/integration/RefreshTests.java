package io.membership.spring.integration;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.ClusterMember;
import io.membership.Keyring;
import io.membership.cluster.Cluster;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.FileSystemUtils;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Configuration files that change while two members run. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("ci")
class RefreshTests {

	private static final String OLD = Base64.getEncoder().encodeToString(new byte[32]);

	private static final String NEW = Base64.getEncoder().encodeToString("0123456789abcdef".getBytes());

	@TempDir
	private Path folder;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local");

	@Test
	void changedTagsAreAnnounced(CapturedOutput output) throws IOException {
		Cluster one = start("one", "membership.tags.role=web", "membership.tags.zone=a");
		Cluster two = start("two", "membership.join=" + address(one));
		one.replaceTags(Map.of("role", "web", "zone", "a", "leader", "yes")).join();
		await("the tags").until(() -> tags(two, "one").containsKey("leader"));

		refresh("one", "membership.tags.role=db ", "membership.tags.rack=7\t", "membership.probe.interval=3s");
		await("the changed tags")
			.until(() -> tags(two, "one").equals(Map.of("role", "db", "rack", "7", "leader", "yes")));
		assertThat(output).contains("take effect after a restart: membership.probe.interval")
			.doesNotContain(" WARN ")
			.doesNotContain("Exception");
	}

	@Test
	@Verifies("security-no-downtime")
	void aNewKeyIsInstalledEverywhereBeforeItEncryptsAndTheOldOneStaysAsLongAsItIsUsed(CapturedOutput output)
			throws IOException {
		Cluster one = start("one", "membership.encryption.keys=" + OLD);
		Cluster two = start("two", "membership.encryption.keys=" + OLD, "membership.join=" + address(one));
		await("both members").until(() -> one.allMembers().size() == 2 && two.allMembers().size() == 2);

		refresh("one", "membership.encryption.keys=" + NEW);
		await("the decision about the old key").until(() -> output.getOut().contains("stays until a restart"));
		assertThat(keys(one)).containsExactly(NEW, OLD);
		assertThat(keys(two)).containsExactly(OLD, NEW);

		refresh("two", "membership.encryption.keys=" + NEW, "membership.join=" + address(one));
		await("the end of the old key").until(() -> keys(two).equals(List.of(NEW)));
		assertThat(output).doesNotContain(" WARN ").doesNotContain(NEW).doesNotContain("Exception");
	}

	@Test
	void aKeyInAMountedFileIsReadAgain() throws IOException {
		Path secrets = Files.createDirectory(this.folder.resolve("secrets"));
		Path file = Files.writeString(secrets.resolve("membership.encryption.keys"), OLD + "\n");
		String mounted = "spring.config.import=configtree:" + secrets.toString().replace(File.separatorChar, '/') + "/";
		Cluster one = start("one", mounted);
		assertThat(keys(one)).containsExactly(OLD);
		Files.writeString(file, NEW + "," + OLD + "\n");
		refresh("one", mounted);
		await("the new key").until(() -> keys(one).equals(List.of(NEW, OLD)));
	}

	@Test
	void aKeyAndATagThatReferenceAnotherPropertyFollowIt(CapturedOutput output) throws IOException {
		String[] settings = { "spring.config.import=" + this.folder.resolve("secrets.properties").toUri(),
				"membership.encryption.keys=${GOSSIP_KEY}", "membership.tags.version=${release}",
				"membership.probe.interval=${interval}" };
		write("secrets", "GOSSIP_KEY=" + OLD, "release=1", "interval=1s");
		Cluster one = start("one", settings);
		write("secrets", "GOSSIP_KEY=" + NEW, "release=2", "interval=2s");
		refresh("one", settings);
		await("the new key").until(() -> keys(one).equals(List.of(NEW)));
		await("the new tag").until(() -> tags(one, "one").equals(Map.of("version", "2")));
		assertThat(output).contains("take effect after a restart: membership.probe.interval").doesNotContain(" WARN ");

		write("secrets", "release=3", "interval=2s");
		refresh("one", settings);
		assertThat(output).contains("nothing resolves its placeholder ${GOSSIP_KEY}");
		assertThat(keys(one)).containsExactly(NEW);
	}

	@Test
	@Verifies("security-keys-hidden")
	void anInvalidKeyChangesNothingAndIsNotShown(CapturedOutput output) throws IOException {
		Cluster one = start("one", "membership.encryption.keys=" + OLD);
		refresh("one", "membership.encryption.keys=" + OLD + ",sesame", "membership.tags.role=web");
		assertThat(keys(one)).containsExactly(OLD);
		// Tag changes are applied in order, so this one would follow that of the refresh.
		one.updateTags(Map.of("later", "yes")).join();
		eventually(() -> assertThat(tags(one, "one")).containsKey("later"));
		assertThat(tags(one, "one")).doesNotContainKey("role");
		assertThat(output).contains("membership.encryption.keys", "key 2 of 2")
			.doesNotContain("sesame")
			.doesNotContain("Exception");
	}

	@Test
	void refreshingAgainCompletesAKeyChangeThatAPeerHeldUp(CapturedOutput output) throws IOException {
		Path directory = Files.createDirectory(this.folder.resolve("keys"));
		Cluster one = start("one", "membership.encryption.keys=" + OLD);
		Cluster two = start("two", "membership.encryption.keys=" + OLD, "membership.join=" + address(one),
				keyringFile(directory));
		await("both members").until(() -> one.allMembers().size() == 2 && two.allMembers().size() == 2);
		// the peer cannot save a key while a file is in place of its directory
		FileSystemUtils.deleteRecursively(directory);
		Files.createFile(directory);
		refresh("one", "membership.encryption.keys=" + NEW);
		await("the advice").until(() -> output.getOut().contains("Refresh again"));
		assertThat(keys(one)).containsExactly(OLD, NEW);

		Files.delete(directory);
		Files.createDirectory(directory);
		two.memberlist().keyring().use(Base64.getDecoder().decode(NEW));
		refresh("one", "membership.encryption.keys=" + NEW);
		await("only the new key").until(() -> keys(one).equals(List.of(NEW)));
	}

	@Test
	void aRefreshWithUnchangedKeysDoesNotUndoARotation() throws IOException {
		Cluster one = start("one", "membership.encryption.keys=" + OLD);
		one.keys().install(NEW).join();
		one.keys().use(NEW).join();
		one.keys().remove(OLD).join();
		refresh("one", "membership.encryption.keys=" + OLD, "membership.tags.role=web");
		assertThat(keys(one)).containsExactly(NEW);
	}

	@Test
	void aKeyringFileThatAwaitsARestartDoesNotBlockAKeyChange() throws IOException {
		Cluster one = start("one", "membership.encryption.keys=" + OLD);
		refresh("one", "membership.encryption.keys=" + NEW, keyringFile(this.folder));
		await("the new key").until(() -> keys(one).equals(List.of(NEW)));
	}

	@Test
	void correctingAnOversizedTagAlsoAnnouncesTheTagsThatChangedWithIt(CapturedOutput output) throws IOException {
		Cluster one = start("one", "membership.tags.role=web");
		refresh("one", "membership.tags.role=db", "membership.tags.note=" + "x".repeat(600));
		await("the warning").until(() -> output.getOut().contains(" WARN "));
		refresh("one", "membership.tags.role=db", "membership.tags.note=x");
		await("both tags").until(() -> tags(one, "one").equals(Map.of("role", "db", "note", "x")));
	}

	@Test
	void aChangeWhileTheMemberIsStoppedIsAppliedByTheNextRefresh() throws IOException {
		Cluster one = start("one", "membership.tags.role=web");
		this.applications.get("one").stop();
		refresh("one", "membership.tags.role=db");
		this.applications.get("one").start();
		refresh("one", "membership.tags.role=db");
		await("the tag").until(() -> tags(one, "one").equals(Map.of("role", "db")));
	}

	private static String keyringFile(Path directory) {
		return "membership.encryption.keyring-file="
				+ directory.resolve("keyring").toString().replace(File.separatorChar, '/');
	}

	private Cluster start(String name, String... properties) throws IOException {
		return this.applications.startAlone(name, "spring.config.location=" + write(name, properties).toUri())
			.getBean(Cluster.class);
	}

	private Path write(String name, String... properties) throws IOException {
		return Files.write(this.folder.resolve(name + ".properties"), List.of(properties));
	}

	private void refresh(String name, String... properties) throws IOException {
		write(name, properties);
		this.applications.get(name).getBean(ContextRefresher.class).refresh();
	}

	private static String address(Cluster cluster) {
		return "127.0.0.1:" + cluster.memberlist().localMember().address().getPort();
	}

	private static Map<String, String> tags(Cluster cluster, String member) {
		Map<String, String> tags = new TreeMap<>(cluster.member(member).map(ClusterMember::tags).orElse(Map.of()));
		return tags;
	}

	private static List<String> keys(Cluster cluster) {
		Keyring keyring = cluster.memberlist().keyring();
		return keyring.keys().stream().map(Base64.getEncoder()::encodeToString).toList();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
