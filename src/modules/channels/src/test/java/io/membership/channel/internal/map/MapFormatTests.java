package io.membership.channel.internal.map;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The digest of a map, and what a difference contains. */
class MapFormatTests {

	/** Keys of one bucket. */
	private static final List<String> KEYS = IntStream.range(0, 100_000)
		.mapToObj((i) -> "k" + i)
		.filter((key) -> Buckets.indexOf(MapEntry.hash(key)) == 7)
		.limit(5)
		.toList();

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(3).start();

	private final MapState local = new MapNode(this.world, "a", null).state();

	private final MapState remote = new MapNode(this.world, "b", null).state();

	@Test
	void theDigestIsThatOfEarlierReleases() {
		this.local.merge(entry("value", 5, "v"));
		this.local.merge(entry("gelöscht", 6, null));
		this.local.markLoaded();
		assertThat(HexFormat.of().formatHex(this.local.digest()))
			.isEqualTo("01ea0c010036d25911e7b77fc81201824a680e1a404de4");
	}

	@Test
	void aBucketThatDiffersInOneNewKeySendsOnlyThatKey() throws WireException {
		share(3);
		this.local.merge(entry(KEYS.get(3), 1, "v"));
		assertThat(keysOfDifference(this.local, this.remote)).containsExactly(KEYS.get(3));
	}

	@Test
	void aBucketThatDiffersInOneExpirySendsOnlyThatTombstone() throws WireException {
		share(3);
		this.local.merge(entry(KEYS.get(1), 1, null));
		assertThat(keysOfDifference(this.local, this.remote)).containsExactly(KEYS.get(1));
		assertThat(this.remote.difference(this.local.digest())).isNull();
	}

	@Test
	void aBucketThatDiffersOtherwiseIsSentWhole() throws WireException {
		share(3);
		this.local.merge(entry(KEYS.get(0), 2, "v"));
		assertThat(keysOfDifference(this.local, this.remote)).hasSize(3);
		this.local.merge(entry(KEYS.get(3), 1, "v"));
		assertThat(keysOfDifference(this.local, this.remote)).hasSize(4);
	}

	@Test
	void anEntryKnowsItsWrittenSize() {
		for (int length : new int[] { 0, 127, 128, 16_384 }) {
			String text = "é".repeat(length / 2) + "x".repeat(length % 2);
			for (MapEntry entry : List.of(MapEntry.tombstone(text, length, -1, 1000),
					new MapEntry("k", Long.MAX_VALUE, length, MapEntry.NEVER, 1 + length, null, text),
					new MapEntry(text, 0, 0, length, 2 * length, new byte[length], null))) {
				ByteWriter out = new ByteWriter();
				entry.write(out, 1);
				assertThat(entry.writtenSize(1)).isEqualTo(out.size());
			}
		}
	}

	private void share(int count) {
		for (MapState state : List.of(this.local, this.remote)) {
			KEYS.subList(0, count).forEach((key) -> state.merge(entry(key, 1, "v")));
		}
	}

	private static List<String> keysOfDifference(MapState from, MapState to) throws WireException {
		ByteReader in = new ByteReader(from.difference(to.digest()), 0);
		MapHeader.read(in, Buckets.COUNT);
		List<String> keys = new ArrayList<>();
		while (!in.isAtEnd()) {
			keys.add(MapEntry.read(in, 0, 0).key());
		}
		return keys;
	}

	private static byte[] entry(String key, long timestamp, String value) {
		ByteWriter out = new ByteWriter().u8(0).text(key).varint(timestamp).varint(9);
		return ((value != null) ? out.varint(0).u8(1).text(value) : out.varint(60_000).u8(0)).toByteArray();
	}

}
