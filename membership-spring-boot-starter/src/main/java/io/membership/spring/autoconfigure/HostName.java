package io.membership.spring.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Determines the name of this host. On Linux it is read from the kernel without DNS, so
 * an unresolvable host name causes neither a failure nor a timeout.
 */
final class HostName {

	/** Default host names, and placeholders for a missing one. */
	private static final Pattern GENERIC_NAME_PATTERN = Pattern.compile("(?i)|\\(none\\)|localhost[46]?(\\..*)?");

	private static final long RESOLVE_TIMEOUT_MILLIS = 1000;

	private HostName() {
	}

	/**
	 * Finds the name of this host. Blocks for a second at most.
	 * @return the name, or an empty string if the host has no unique one
	 */
	static String find() {
		return firstNonGenericName(List.of(() -> readFirstLine(Path.of("/proc/sys/kernel/hostname")),
				() -> readEnvironmentVariable("HOSTNAME"), () -> readEnvironmentVariable("COMPUTERNAME"),
				() -> readFirstLine(Path.of("/etc/hostname")), HostName::resolveWithTimeout));
	}

	static String firstNonGenericName(List<Supplier<String>> sources) {
		for (Supplier<String> source : sources) {
			String name = source.get().strip();
			if (!GENERIC_NAME_PATTERN.matcher(name).matches()) {
				return name;
			}
		}
		return "";
	}

	/**
	 * Returns the host name of a message such as {@code box: Name or service not known}.
	 */
	static String extractHostName(UnknownHostException ex) {
		String message = ex.getMessage();
		int colon = (message != null) ? message.indexOf(':') : -1;
		return (message != null && colon > 0) ? message.substring(0, colon) : "";
	}

	private static String readEnvironmentVariable(String name) {
		return Objects.requireNonNullElse(System.getenv(name), "");
	}

	private static String readFirstLine(Path file) {
		try {
			return Files.readString(file).lines().findFirst().orElse("");
		}
		catch (IOException | RuntimeException ex) {
			// The file is missing or unreadable, so the caller tries the next source.
			return "";
		}
	}

	private static String resolveWithTimeout() {
		FutureTask<String> lookup = new FutureTask<>(HostName::resolveLocalHostName);
		Thread.ofPlatform().daemon().name("membership-host-name").start(lookup);
		try {
			return lookup.get(RESOLVE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return "";
		}
		catch (ExecutionException | TimeoutException ex) {
			return "";
		}
	}

	private static String resolveLocalHostName() {
		try {
			return InetAddress.getLocalHost().getHostName();
		}
		catch (UnknownHostException ex) {
			return extractHostName(ex);
		}
	}

}
