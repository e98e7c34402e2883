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
import io.membership.leadership.internal.consensus.VoterGroup;
import org.jspecify.annotations.Nullable;

/**
 * Identity that a voter keeps beside its log, in the file {@code voter.properties} of its
 * storage directory.
 *
 * @param member name of the member that has created the directory
 * @param storageId random number of the directory
 * @param voters the configured names of all voters, sorted
 * @param group the group that the voter has entered, or {@code null}. It never changes
 * @param initialVoters IDs of the voters that formed the group; empty if it existed
 * before this voter
 * @param hasLog whether the log was created
 */
record VoterFile(String member, String storageId, List<String> voters, @Nullable UUID group, List<String> initialVoters,
		boolean hasLog) {

	private static final String FILE_NAME = "voter.properties";

	private static final Pattern LOG_DIRECTORY_PATTERN = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

	/** Derives an ID from a sorted list of names or voter IDs. */
	static UUID hashOf(List<String> voters) {
		return UUID.nameUUIDFromBytes(String.join("\n", voters).getBytes(StandardCharsets.UTF_8));
	}

	/** Returns a short hash by which voters compare their configured lists. */
	String voterListHash() {
		return hashOf(this.voters).toString().substring(0, 8);
	}

	/** The id of a voter, which its engine and the log use. */
	static String id(String member, String storage) {
		return member + "/" + storage;
	}

	static String memberNameOf(String id) {
		return id.substring(0, id.lastIndexOf('/'));
	}

	String id() {
		return id(this.member, this.storageId);
	}

	/**
	 * Opens the storage directory, and creates it if it is missing.
	 * @param member name of this member
	 * @param voters the configured names of all voters, sorted
	 * @return the contents of the file; a new identity if there is no file
	 * @throws ConfigException if the directory cannot be used
	 */
	static VoterFile open(Path directory, String member, List<String> voters) {
		Path file = directory.resolve(FILE_NAME);
		try {
			Files.createDirectories(directory);
			if (Files.exists(file)) {
				return read(file, member, voters);
			}
			if (containsLog(directory)) {
				throw new ConfigException("leadership.storage",
						"the directory " + directory + " contains a log, but no file " + FILE_NAME + ".",
						"Empty the directory of this one voter, or use another one. The other voters then send it their log.");
			}
			VoterFile created = create(member, voters);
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
	private static boolean containsLog(Path directory) throws IOException {
		try (Stream<Path> entries = Files.list(directory)) {
			return entries.anyMatch((entry) -> LOG_DIRECTORY_PATTERN.matcher(entry.getFileName().toString()).matches());
		}
	}

	private static VoterFile create(String member, List<String> voters) {
		String storageId = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
		return new VoterFile(member, storageId, voters, null, List.of(), false);
	}

	private static VoterFile read(Path file, String member, List<String> voters) throws IOException {
		Properties properties = new Properties();
		try (Reader in = Files.newBufferedReader(file)) {
			properties.load(in);
		}
		String owner = properties.getProperty("member", "");
		String storage = properties.getProperty("storage", "");
		if (owner.isEmpty() || storage.isEmpty()) {
			throw new ConfigException("leadership.storage", "the file " + file + " is damaged.",
					"Empty the directory of this one voter. The other voters then send it their log.");
		}
		if (!owner.equals(member)) {
			throw new ConfigException("leadership.storage",
					"the directory " + file.getParent() + " belongs to the member '" + owner + "', and this one is '"
							+ member + "'.",
					"Give each member a separate directory and a unique name that survive restarts.");
		}
		String group = properties.getProperty("group", "");
		List<String> before = properties.getProperty("voters", "").lines().toList();
		if (!group.isEmpty() && !before.equals(voters)) {
			throw new ConfigException("leadership.voters",
					"it is " + voters + ", but the log in " + file.getParent() + " belongs to " + before + ".",
					"Restore the list. To change it, stop all voters, empty their directories, and start them with the new list.");
		}
		return new VoterFile(owner, storage, voters, group.isEmpty() ? null : UUID.fromString(group),
				properties.getProperty("initialVoters", "").lines().toList(),
				Boolean.parseBoolean(properties.getProperty("hasLog")));
	}

	/** Writes the file atomically and durably. */
	void write(Path directory) throws IOException {
		Properties properties = new Properties();
		properties.setProperty("member", this.member);
		properties.setProperty("storage", this.storageId);
		properties.setProperty("group", (this.group != null) ? this.group.toString() : "");
		properties.setProperty("voters", String.join("\n", this.voters));
		properties.setProperty("initialVoters", String.join("\n", this.initialVoters));
		properties.setProperty("hasLog", Boolean.toString(this.hasLog));
		StringWriter text = new StringWriter();
		properties.store(text,
				"Identity of this voter. Never restore this directory from a copy: the voter would forget its vote.");
		Path unfinished = directory.resolve(FILE_NAME + ".tmp");
		try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
				StandardOpenOption.TRUNCATE_EXISTING)) {
			ByteBuffer bytes = StandardCharsets.UTF_8.encode(text.toString());
			while (bytes.hasRemaining()) {
				channel.write(bytes);
			}
			channel.force(true);
		}
		Files.move(unfinished, directory.resolve(FILE_NAME), StandardCopyOption.ATOMIC_MOVE,
				StandardCopyOption.REPLACE_EXISTING);
	}

	VoterFile withGroup(VoterGroup entered) {
		return new VoterFile(this.member, this.storageId, this.voters, entered.id(), entered.voters(), false);
	}

	VoterFile withLog() {
		return new VoterFile(this.member, this.storageId, this.voters, this.group, this.initialVoters, true);
	}

}
