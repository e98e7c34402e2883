package io.membership.cluster.internal.snapshot;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.cluster.internal.file.FileVectors;
import io.membership.testing.Property;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any bytes as a snapshot file. */
class SnapshotFuzzTests {

	private static final byte[] GOOD = "\nalive: good 10.0.0.1:7946\nclock: 5\n".getBytes(StandardCharsets.UTF_8);

	static Stream<byte[]> files() {
		return Stream.of("snapshot_agent", "snapshot_library").map(FileVectors::bytes);
	}

	@MethodSource("files")
	@Property
	void anyParsedSnapshotSurvivesARoundTrip(byte[] file) throws IOException {
		Snapshot snapshot = read(file);
		// a member that has left forgets what came before
		assertThat(read(snapshot.encode()))
			.isEqualTo(snapshot.hasLeft() ? new Snapshot(Map.of(), Map.of(), 0, 0, 0, true) : snapshot);
	}

	@MethodSource("files")
	@Property
	void noLineCorruptsALaterOne(byte[] file) throws IOException {
		ByteArrayOutputStream both = new ByteArrayOutputStream();
		both.writeBytes(file);
		both.writeBytes(GOOD);
		Snapshot snapshot = read(both.toByteArray());
		assertThat(snapshot.aliveMembers()).containsEntry("good", "10.0.0.1:7946");
		assertThat(snapshot.hasLeft()).isFalse();
		assertThat(Long.compareUnsigned(snapshot.memberClock(), 5)).isNotNegative();
	}

	private static Snapshot read(byte[] file) throws IOException {
		SnapshotReader reader = new SnapshotReader(false);
		reader.read(new ByteArrayInputStream(file));
		return reader.snapshot();
	}

}
