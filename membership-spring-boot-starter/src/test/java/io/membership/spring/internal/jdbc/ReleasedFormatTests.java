package io.membership.spring.internal.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import io.membership.Keyring;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.internal.snapshot.Snapshot;
import io.membership.cluster.internal.snapshot.SnapshotFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Opens the snapshot, the keyring file and a dump of the seed table that a released
 * version wrote. Its cluster had three members, one of which had crashed. The files must
 * never change.
 */
class ReleasedFormatTests {

	private static final String RELEASE = "released/19f4d2b75/";

	@TempDir
	private Path folder;

	@Test
	void theSnapshotKeepsItsMembersAndClocks() throws IOException {
		Snapshot snapshot = new SnapshotFile(copy("snapshot")).read(false);
		assertThat(snapshot.aliveMembers())
			.isEqualTo(Map.of("orders-1", "127.0.0.1:17001", "orders-2", "127.0.0.1:17002"));
		assertThat(snapshot.failedMembers()).isEqualTo(Map.of("orders 3", "127.0.0.1:17003"));
		assertThat(List.of(snapshot.memberClock(), snapshot.eventClock(), snapshot.queryClock())).containsExactly(2L,
				3L, 2L);
	}

	@Test
	void theKeyringFileKeepsItsKeysInOrder() throws IOException {
		Keyring keyring = ClusterConfig.readKeyring(copy("keyring.json")).orElseThrow();
		assertThat(keyring.keys()).map(Base64.getEncoder()::encodeToString)
			.containsExactly("MDEyMzQ1Njc4OWFiY2RlZg==", "ZmVkY2JhOTg3NjU0MzIxMA==");
	}

	@Test
	void theSeedTableKeepsItsRowsAndAcceptsNewOnes() throws SQLException {
		EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
			.generateUniqueName(true)
			.addScript(RELEASE + "seeds.sql")
			.build();
		try {
			SeedTable table = new SeedTable(() -> database, AbstractJdbcSeedsTests.SCHEMA, "shop");
			assertThat(table.readRows().keySet()).containsExactly("127.0.0.1:17003", "127.0.0.1:17002",
					"127.0.0.1:17001");
			table.refreshRow("orders-4", "127.0.0.1:17004", Duration.ofMinutes(1));
			assertThat(table.readRows().keySet()).contains("127.0.0.1:17004");
		}
		finally {
			database.shutdown();
		}
	}

	private Path copy(String name) throws IOException {
		return Files.write(this.folder.resolve(name), new ClassPathResource(RELEASE + name).getContentAsByteArray());
	}

}
