package io.membership.catalog.internal.local;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

import io.membership.catalog.Maintenance;
import io.membership.cluster.internal.file.DurableFile;
import io.membership.internal.FileProblem;
import io.membership.internal.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists maintenance across restarts in a properties file next to the snapshot. The key
 * is the scope, and the value is {@code since,timeToLive,reason} with times in
 * milliseconds. All methods block.
 */
public final class MaintenanceFile {

	private static final Logger logger = LoggerFactory.getLogger(MaintenanceFile.class);

	private static final String SUFFIX = ".maintenance";

	private static final long MAX_BYTES = 1024 * 1024;

	private static final int FIELDS_PER_ENTRY = 3;

	private final Path path;

	public MaintenanceFile(Path snapshot) {
		this.path = snapshot.resolveSibling(snapshot.getFileName() + SUFFIX);
	}

	/** Reads the file; a missing or unusable one counts as empty. */
	public Map<String, Maintenances.Active> load() {
		Map<String, Maintenances.Active> found = new TreeMap<>();
		try {
			if (!Files.exists(this.path)) {
				return found;
			}
			if (Files.size(this.path) > MAX_BYTES) {
				logUnreadableFile("it has more than " + MAX_BYTES + " bytes");
			}
			else {
				Properties properties = new Properties();
				properties.load(new StringReader(Files.readString(this.path)));
				for (String scope : properties.stringPropertyNames()) {
					try {
						found.put(scope, parseEntry(properties.getProperty(scope)));
					}
					catch (IllegalArgumentException | ArrayIndexOutOfBoundsException ex) {
						logger.warn(
								"A service may be back in rotation too early: entry '{}' of the maintenance file {} is damaged",
								SafeText.of(scope), this);
					}
				}
			}
		}
		catch (IOException ex) {
			logUnreadableFile(FileProblem.of(ex));
		}
		catch (IllegalArgumentException ex) {
			logUnreadableFile("it is damaged");
		}
		return found;
	}

	private static Maintenances.Active parseEntry(String entry) {
		String[] fields = entry.split(",", FIELDS_PER_ENTRY);
		long timeToLive = Long.parseLong(fields[1]);
		return new Maintenances.Active(
				new Maintenance(fields[2], (timeToLive > 0) ? Duration.ofMillis(timeToLive) : null, true),
				Instant.ofEpochMilli(Long.parseLong(fields[0])));
	}

	private void logUnreadableFile(String reason) {
		logger.warn("Services may be back in rotation too early: the maintenance file {} cannot be read, because {}",
				this, reason);
	}

	/** Replaces the file. */
	void save(Map<String, Maintenances.Active> all) throws IOException {
		Properties properties = new Properties();
		all.forEach((scope, active) -> {
			Duration timeToLive = active.maintenance().timeToLive();
			properties.setProperty(scope, active.since().toEpochMilli() + ","
					+ ((timeToLive != null) ? timeToLive.toMillis() : 0) + "," + active.maintenance().reason());
		});
		StringWriter out = new StringWriter();
		properties.store(out, null);
		DurableFile.replace(this.path, ".new", out.toString().getBytes(StandardCharsets.UTF_8),
				DurableFile.OWNER_ONLY_PERMISSIONS);
	}

	@Override
	public String toString() {
		return this.path.toString();
	}

}
