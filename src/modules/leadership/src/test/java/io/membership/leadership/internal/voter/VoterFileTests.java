package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

import io.membership.ConfigException;
import io.membership.leadership.internal.consensus.VoterGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class VoterFileTests {

	/** Never to restore a copy, in which the voter has forgotten its vote. */
	private static final String ADVICE = "Empty the directory of this one voter";

	private static final List<String> NAMES = List.of("one", "two");

	@TempDir
	Path directory;

	@Test
	void isTheSameAfterARestart() throws IOException {
		VoterFile first = VoterFile.open(this.directory, "one", NAMES);
		assertThat(VoterFile.open(this.directory, "one", NAMES)).isEqualTo(first);
		VoterFile changed = first.withGroup(new VoterGroup(UUID.randomUUID(), List.of("a/1", "b/2"))).withLog();
		changed.write(this.directory);
		assertThat(VoterFile.open(this.directory, "one", NAMES)).isEqualTo(changed);
	}

	@Test
	void hasANewIdAfterTheLossOfItsDirectory() throws IOException {
		String before = VoterFile.open(this.directory, "one", NAMES).id();
		Files.delete(this.directory.resolve("voter.properties"));
		assertThat(VoterFile.open(this.directory, "one", NAMES).id()).isNotEqualTo(before);
	}

	@Test
	void refusesTheDirectoryOfAnotherMember() {
		VoterFile.open(this.directory, "one", NAMES);
		assertThatThrownBy(() -> VoterFile.open(this.directory, "two", NAMES)).isInstanceOf(ConfigException.class)
			.hasMessageContaining("belongs to the member 'one'");
	}

	@Test
	void refusesAnotherListOnceItHasEnteredAGroup() throws IOException {
		VoterFile.open(this.directory, "one", List.of("one", "typo"));
		VoterFile.open(this.directory, "one", NAMES)
			.withGroup(new VoterGroup(UUID.randomUUID(), List.of()))
			.write(this.directory);
		assertThatThrownBy(() -> VoterFile.open(this.directory, "one", List.of("one")))
			.isInstanceOf(ConfigException.class)
			.hasMessageContainingAll("it is [one]", "belongs to [one, two]", "stop all voters");
	}

	@Test
	void refusesALogWithoutItsFile() throws IOException {
		Files.createDirectory(this.directory.resolve(UUID.randomUUID().toString()));
		assertThatThrownBy(() -> VoterFile.open(this.directory, "one", NAMES)).isInstanceOf(ConfigException.class)
			.hasMessageContaining("contains a log")
			.hasMessageContaining(ADVICE);
	}

	@Test
	void acceptsTheRootOfANewVolume() throws IOException {
		Files.createDirectory(this.directory.resolve("lost+found"));
		Files.createDirectory(this.directory.resolve(".snapshot"));
		Files.writeString(this.directory.resolve("voter.properties.tmp"), "mem");
		assertThat(VoterFile.open(this.directory, "one", NAMES).hasLog()).isFalse();
		assertThat(this.directory.resolve("lost+found")).exists();
	}

	@Test
	void refusesADamagedFile() throws IOException {
		Files.writeString(this.directory.resolve("voter.properties"), "mem");
		assertThatThrownBy(() -> VoterFile.open(this.directory, "one", NAMES)).isInstanceOf(ConfigException.class)
			.hasMessageContaining("is damaged")
			.hasMessageContaining(ADVICE);
	}

}
