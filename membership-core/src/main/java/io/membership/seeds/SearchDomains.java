package io.membership.seeds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The search list of {@code resolv.conf}, which the JDK's DNS client ignores.
 *
 * @param domains the domains to append to a relative name
 * @param ndots a name with at least this many dots is tried unchanged before the domains
 * are appended
 */
record SearchDomains(List<String> domains, int ndots) {

	static final Path HOSTS_FILE = Path.of(System.getProperty("jdk.net.hosts.file", "/etc/hosts"));

	/** Reads the system's list, which is empty where there is no such file. */
	static SearchDomains fromResolvConf() {
		return parse(readOrEmpty(Path.of("/etc/resolv.conf")));
	}

	private static String readOrEmpty(Path file) {
		try {
			return Files.readString(file, StandardCharsets.ISO_8859_1);
		}
		catch (IOException ex) {
			return "";
		}
	}

	static SearchDomains parse(String text) {
		List<String> domains = List.of();
		int ndots = 1;
		for (String line : text.lines().toList()) {
			List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+", -1));
			if (words.get(0).equals("search") || words.get(0).equals("domain")) {
				domains = words.stream().skip(1).filter((domain) -> !domain.equals(".")).toList();
			}
			for (String word : words) {
				if (word.matches("ndots:\\d{1,2}")) {
					ndots = Integer.parseInt(word.substring("ndots:".length()));
				}
			}
		}
		return new SearchDomains(domains, ndots);
	}

	/** Returns the names to query, in the order of the system's resolver. */
	List<String> expand(String name) {
		if (name.endsWith(".")) {
			return List.of(name);
		}
		List<String> names = new ArrayList<>();
		this.domains.forEach((domain) -> names.add(name + "." + domain));
		boolean qualified = name.chars().filter((character) -> character == '.').count() >= this.ndots;
		names.add(qualified ? 0 : names.size(), name);
		return names;
	}

	/**
	 * Appends a dot to a fully qualified name, so that a wildcard record in a search
	 * domain cannot answer for it. A name in the hosts file stays as it is, because it
	 * would no longer match there.
	 */
	String bypass(String host, Path hostsFile) {
		if (this.domains.isEmpty() || !host.contains(".")) {
			return host;
		}
		String[] listed = readOrEmpty(hostsFile).replaceAll("#.*", "").split("\\s+", -1);
		return Stream.of(listed).anyMatch(host::equalsIgnoreCase) ? host : host + ".";
	}

}
