package io.membership.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The executable of the Go peer. It is compiled when a test first asks for it, into the
 * build folder under a name that carries the hash of its sources, so that later runs use
 * it again and a changed source never runs an old program.
 */
final class GoPeerBinary {

	/** Where Debian's golang-github-hashicorp-memberlist-dev puts the sources. */
	private static final Path GOPATH = Path.of(System.getProperty("interop.gopath", "/usr/share/gocode"));

	private static final String MEMBERLIST_SOURCE_PATH = "src/github.com/hashicorp/memberlist";

	private static final Path MODULE_FOLDER = Path.of(System.getProperty("basedir", "")).toAbsolutePath();

	private static @Nullable Path executable;

	private GoPeerBinary() {
	}

	/**
	 * Returns which program is missing.
	 * @return the missing requirement, or empty if they can run
	 */
	static Optional<String> missingRequirement() {
		if (!Files.isDirectory(GOPATH.resolve(MEMBERLIST_SOURCE_PATH))) {
			return Optional.of("the sources of memberlist (golang-github-hashicorp-memberlist-dev) are not installed");
		}
		try {
			goVersion();
			return Optional.empty();
		}
		catch (UncheckedIOException ex) {
			return Optional.of("Go (golang-go) is not installed");
		}
	}

	/**
	 * Folder for what the peers leave behind: the executable and their logs.
	 * @return a folder under the build folder
	 */
	static Path workFolder() {
		try {
			return Files.createDirectories(MODULE_FOLDER.resolve("target").resolve("interop"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Compiles the peer if need be.
	 * @return the executable
	 */
	static synchronized Path path() {
		if (executable == null) {
			try {
				executable = build(findSources("src/testing/interop/go-memberlist"));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
		return executable;
	}

	private static Path build(Path sources) throws IOException {
		Path folder = workFolder();
		Path binary = folder.resolve(sources.getFileName() + "-" + hashSources(sources));
		// Test runs of one checkout may overlap: one compiles, the others wait and find
		// it done.
		try (FileChannel channel = FileChannel.open(folder.resolve("build.lock"), StandardOpenOption.CREATE,
				StandardOpenOption.WRITE); FileLock lock = channel.lock()) {
			if (lock.isValid() && !Files.isExecutable(binary)) {
				Path fresh = folder.resolve(sources.getFileName() + ".new");
				runGo(sources, "build", "-o", fresh.toString(), ".");
				Files.move(fresh, binary, StandardCopyOption.ATOMIC_MOVE);
			}
		}
		return binary;
	}

	private static Path findSources(String sourceFolder) {
		for (Path folder = MODULE_FOLDER; folder != null; folder = folder.getParent()) {
			Path sources = folder.resolve(sourceFolder);
			if (Files.isRegularFile(sources.resolve("main.go"))) {
				return sources;
			}
		}
		throw new IllegalStateException(sourceFolder + " not found above " + MODULE_FOLDER);
	}

	private static String hashSources(Path sources) throws IOException {
		try (Stream<Path> files = Files.list(sources)) {
			MessageDigest digest = MessageDigest.getInstance("SHA-256");
			digest.update(goVersion().getBytes(StandardCharsets.UTF_8));
			for (Path file : files.sorted().toList()) {
				digest.update(file.getFileName().toString().getBytes(StandardCharsets.UTF_8));
				digest.update(Files.readAllBytes(file));
			}
			return HexFormat.of().formatHex(digest.digest(), 0, 8);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static String goVersion() {
		try {
			return runGo(MODULE_FOLDER, "version");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String runGo(Path directory, String... arguments) throws IOException {
		ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("go"), Stream.of(arguments)).toList())
			.directory(directory.toFile())
			.redirectErrorStream(true);
		Map<String, String> environment = builder.environment();
		environment.put("GO111MODULE", "off");
		environment.put("GOPATH", GOPATH.toString());
		environment.put("GOFLAGS", "");
		// No C compiler needed.
		environment.put("CGO_ENABLED", "0");
		if (!environment.containsKey("HOME")) {
			environment.putIfAbsent("GOCACHE", workFolder().resolve("go-cache").toString());
		}
		ProgramResult result = ProgramResult.of(builder);
		if (!result.isSuccess()) {
			throw new IOException("go " + List.of(arguments) + " failed: " + result.output());
		}
		return result.output();
	}

}
