package io.membership.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * An archive for class data sharing, which saves a Spring Boot application about 40 % of
 * the CPU time of its start. The first applications list the classes that they load. A
 * JVM in the background then writes the archive, and later applications use it. No test
 * waits for the archive or needs it. The JVMs of a module share it through its folder.
 * Thread-safe.
 */
final class ClassArchive {

	/** A run that starts no more applications would gain nothing from an archive. */
	static final int MIN_CLASS_LISTS = 4;

	/** A list with this class belongs to an application that has started. */
	static final String STARTUP_MARKER_CLASS = "org/springframework/boot/context/event/ApplicationReadyEvent";

	private final List<String> jars;

	private final List<String> directories;

	private final Path folder;

	private final Path archive;

	/** Exists while a JVM writes the archive, and after it has failed to. */
	private final Path lockFile;

	/**
	 * Describes the archive of a class path.
	 * @param parent receives a folder for each combination of JDK and jars
	 * @param classPath the class path
	 */
	ClassArchive(Path parent, String classPath) {
		List<String> entries = List.of(classPath.split(File.pathSeparator));
		this.jars = entries.stream().filter((entry) -> entry.endsWith(".jar")).toList();
		this.directories = entries.stream().filter((entry) -> !entry.endsWith(".jar")).toList();
		List<String> versions = this.jars.stream().map((jar) -> jar + new File(jar).lastModified()).toList();
		byte[] key = (JavaCommand.JAVA + Runtime.version() + versions).getBytes(StandardCharsets.UTF_8);
		this.folder = parent.resolve(UUID.nameUUIDFromBytes(key).toString()).toAbsolutePath();
		this.archive = this.folder.resolve("classes.jsa");
		this.lockFile = this.folder.resolve("claim");
	}

	/**
	 * Returns the JVM options for one start. They include the class path, with the jars
	 * first: an archive can cover only the beginning of a class path, and no directory.
	 */
	List<String> jvmOptions() {
		List<String> options = new ArrayList<>();
		try {
			if (Files.exists(this.archive)) {
				options.add("-XX:SharedArchiveFile=" + this.archive);
			}
			else if (!Files.exists(this.lockFile)) {
				List<String> lists = readCompleteClassLists();
				if (lists.size() < MIN_CLASS_LISTS) {
					options.add("-XX:DumpLoadedClassList=" + this.folder.resolve(UUID.randomUUID() + ".list"));
				}
				else if (tryCreateLockFile()) {
					startArchiveWriter(Collections.max(lists, Comparator.comparingInt(String::length)));
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		options.add("-cp");
		options.add(
				String.join(File.pathSeparator, Stream.concat(this.jars.stream(), this.directories.stream()).toList()));
		return options;
	}

	private List<String> readCompleteClassLists() throws IOException {
		List<String> lists = new ArrayList<>();
		try (Stream<Path> files = Files.list(Files.createDirectories(this.folder))) {
			for (Path file : files.filter((each) -> each.toString().endsWith(".list")).toList()) {
				String text = Files.readString(file, StandardCharsets.ISO_8859_1);
				if (text.contains(STARTUP_MARKER_CLASS)) {
					// the application may be writing the last line
					lists.add(text.substring(0, text.lastIndexOf('\n') + 1));
				}
			}
		}
		return lists;
	}

	private boolean tryCreateLockFile() throws IOException {
		try {
			Files.createFile(this.lockFile).toFile().deleteOnExit();
			return true;
		}
		catch (FileAlreadyExistsException ex) {
			return false;
		}
	}

	private void startArchiveWriter(String classes) throws IOException {
		deleteOutdatedArchives();
		Path list = Files.writeString(this.folder.resolve("classes.txt"), classes, StandardCharsets.ISO_8859_1);
		Path unfinished = this.folder.resolve(UUID.randomUUID() + ".part");
		Process writer = new ProcessBuilder(JavaCommand.JAVA, "-Xshare:dump", "-XX:SharedClassListFile=" + list,
				"-XX:SharedArchiveFile=" + unfinished, "-cp", String.join(File.pathSeparator, this.jars))
			.redirectErrorStream(true)
			.redirectOutput(this.folder.resolve("writer.log").toFile())
			.start();
		Runtime.getRuntime().addShutdownHook(new Thread(writer::destroyForcibly));
		writer.onExit().thenRun(() -> {
			if (writer.exitValue() == 0) {
				publishArchive(unfinished);
			}
		});
	}

	/** Each has some 70 MB, and each build of a jar makes one useless. */
	private void deleteOutdatedArchives() throws IOException {
		try (Stream<Path> folders = Files.list(this.folder.getParent())) {
			for (Path other : folders.filter((each) -> !each.equals(this.folder)).toList()) {
				Files.deleteIfExists(other.resolve(this.archive.getFileName()));
			}
		}
	}

	private void publishArchive(Path finished) {
		try {
			Files.move(finished, this.archive, StandardCopyOption.ATOMIC_MOVE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
