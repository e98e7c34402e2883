package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.membership.ConfigException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

/**
 * Identity that a voter keeps beside its log, in the file {@code voter.properties} of its
 * storage directory.
 *
 * @param member name of the member that has created the directory
 * @param storage random number of the directory
 * @param group the group that the voter founds or joins; {@code null} if it knows none.
 * It never changes for one storage number, so two groups cannot begin with the same
 * voters
 * @param founders ids of the voters that found the group; empty if it existed before
 * @param started whether the log was created
 */
record VoterFile(String member, String storage, @Nullable UUID group, List<String> founders, boolean started) {

	private static final String NAME = "voter.properties";

	private static final Pattern LOG = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

	private static final int RANDOM_BYTES = 8;

	/** Copies the founders. */
	VoterFile {
		founders = List.copyOf(founders);
	}

	/** The id of a voter, which its engine and the log use. */
	static String id(String member, String storage) {
		return member + "/" + storage;
	}

	/** The member of a voter. */
	static String member(String id) {
		return id.substring(0, id.lastIndexOf('/'));
	}

	String id() {
		return id(this.member, this.storage);
	}

	/**
	 * Opens the storage directory, and creates it if it is missing.
	 * @param directory the directory
	 * @param member name of this member
	 * @return the contents of the file; a new identity if there is no file
	 * @throws ConfigException if the directory cannot be used
	 */
	static VoterFile open(Path directory, String member) {
		Path file = directory.resolve(NAME);
		try {
			Files.createDirectories(directory);
			if (Files.exists(file)) {
				return read(file, member);
			}
			if (!logs(directory).isEmpty()) {
				throw new ConfigException("leadership.storage",
						"the directory " + directory + " contains a log, but no file " + NAME + ".",
						"Empty the directory of this one voter, or use another one: the member then becomes a new voter.");
			}
			VoterFile created = create(member);
			created.write(directory);
			return created;
		}
		catch (IOException ex) {
			throw new ConfigException("leadership.storage",
					"the directory " + directory + " cannot be read and written: " + ex + ".",
					"Use a directory that belongs to the user of this process and survives restarts.");
		}
	}

	/** A log is named after its group. Other entries, such as lost+found, are ignored. */
	private static List<Path> logs(Path directory) throws IOException {
		try (Stream<Path> entries = Files.list(directory)) {
			return entries.filter((entry) -> LOG.matcher(entry.getFileName().toString()).matches()).toList();
		}
	}

	/** Deletes the log. The voter must continue {@linkplain #again() under a new id}. */
	static void deleteLog(Path directory) throws IOException {
		for (Path log : logs(directory)) {
			FileSystemUtils.deleteRecursively(log);
		}
	}

	private static VoterFile create(String member) {
		byte[] random = new byte[RANDOM_BYTES];
		new SecureRandom().nextBytes(random);
		return new VoterFile(member, HexFormat.of().formatHex(random), null, List.of(), false);
	}

	private static VoterFile read(Path file, String member) throws IOException {
		Properties properties = new Properties();
		try (Reader in = Files.newBufferedReader(file)) {
			properties.load(in);
		}
		String owner = properties.getProperty("member", "");
		String storage = properties.getProperty("storage", "");
		if (owner.isEmpty() || storage.isEmpty()) {
			throw new ConfigException("leadership.storage", "the file " + file + " is damaged.",
					"Empty the directory of this one voter: the member then becomes a new voter.");
		}
		if (!owner.equals(member)) {
			throw new ConfigException("leadership.storage",
					"the directory " + file.getParent() + " belongs to the member '" + owner + "', and this one is '"
							+ member + "'.",
					"Give each member a separate directory and a unique name that survive restarts.");
		}
		String group = properties.getProperty("group", "");
		String founders = properties.getProperty("founders", "");
		return new VoterFile(owner, storage, group.isEmpty() ? null : UUID.fromString(group),
				founders.isEmpty() ? List.of() : List.of(founders.split("\n")),
				Boolean.parseBoolean(properties.getProperty("started")));
	}

	/** Writes the file atomically and durably. */
	void write(Path directory) throws IOException {
		Properties properties = new Properties();
		properties.setProperty("member", this.member);
		properties.setProperty("storage", this.storage);
		properties.setProperty("group", (this.group != null) ? this.group.toString() : "");
		properties.setProperty("founders", String.join("\n", this.founders));
		properties.setProperty("started", Boolean.toString(this.started));
		StringWriter text = new StringWriter();
		properties.store(text,
				"Identity of this voter. Never restore this directory from a copy: the voter would forget its vote.");
		Path unfinished = directory.resolve(NAME + ".tmp");
		try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
				StandardOpenOption.TRUNCATE_EXISTING)) {
			ByteBuffer bytes = StandardCharsets.UTF_8.encode(text.toString());
			while (bytes.hasRemaining()) {
				channel.write(bytes);
			}
			channel.force(true);
		}
		Files.move(unfinished, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE,
				StandardCopyOption.REPLACE_EXISTING);
	}

	VoterFile founding(UUID value, List<String> voters) {
		return new VoterFile(this.member, this.storage, value, voters, false);
	}

	/**
	 * Creates a new identity that can agree to another group. Valid only while there is
	 * no log.
	 */
	VoterFile again() {
		return create(this.member);
	}

	VoterFile begun() {
		return new VoterFile(this.member, this.storage, this.group, this.founders, true);
	}

}
