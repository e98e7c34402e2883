package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

import io.membership.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class VoterFileTests {

	/** Never to restore a copy, in which the voter has forgotten its vote. */
	private static final String ADVICE = "Empty the directory of this one voter";

	@TempDir
	Path directory;

	@Test
	void isTheSameAfterARestart() throws IOException {
		VoterFile first = VoterFile.open(this.directory, "one");
		assertThat(VoterFile.open(this.directory, "one")).isEqualTo(first);
		VoterFile changed = first.founding(UUID.randomUUID(), List.of("a/1", "b/2")).begun();
		changed.write(this.directory);
		assertThat(VoterFile.open(this.directory, "one")).isEqualTo(changed);
	}

	@Test
	void refusesTheDirectoryOfAnotherMember() {
		VoterFile.open(this.directory, "one");
		assertThatThrownBy(() -> VoterFile.open(this.directory, "two")).isInstanceOf(ConfigException.class)
			.hasMessageContaining("belongs to the member 'one'");
	}

	@Test
	void refusesALogWithoutItsFile() throws IOException {
		Files.createDirectory(this.directory.resolve(UUID.randomUUID().toString()));
		assertThatThrownBy(() -> VoterFile.open(this.directory, "one")).isInstanceOf(ConfigException.class)
			.hasMessageContaining("contains a log")
			.hasMessageContaining(ADVICE);
	}

	@Test
	void acceptsTheRootOfANewVolume() throws IOException {
		Files.createDirectory(this.directory.resolve("lost+found"));
		Files.createDirectory(this.directory.resolve(".snapshot"));
		Files.writeString(this.directory.resolve("voter.properties.tmp"), "mem");
		assertThat(VoterFile.open(this.directory, "one").started()).isFalse();
		VoterFile.deleteLog(this.directory);
		assertThat(this.directory.resolve("lost+found")).exists();
	}

	@Test
	void refusesADamagedFile() throws IOException {
		Files.writeString(this.directory.resolve("voter.properties"), "mem");
		assertThatThrownBy(() -> VoterFile.open(this.directory, "one")).isInstanceOf(ConfigException.class)
			.hasMessageContaining("is damaged")
			.hasMessageContaining(ADVICE);
	}

}
