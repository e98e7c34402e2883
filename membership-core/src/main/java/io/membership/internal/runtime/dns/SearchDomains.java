package io.membership.internal.runtime.dns;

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
 * @param nameServers the addresses of the system's name servers
 * @param useTcp whether the system's resolver uses only TCP, which the JDK's client
 * cannot
 */
public record SearchDomains(List<String> domains, int ndots, List<String> nameServers, boolean useTcp) {

	public static final Path HOSTS_FILE = Path.of(System.getProperty("jdk.net.hosts.file", "/etc/hosts"));

	/** Reads the system's list, which is empty where there is no such file. */
	public static SearchDomains fromResolvConf() {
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

	public static SearchDomains parse(String text) {
		List<String> domains = List.of();
		int ndots = 1;
		boolean useTcp = false;
		List<String> nameServers = new ArrayList<>();
		for (String line : text.lines().toList()) {
			List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+", -1));
			if (words.get(0).equals("search") || words.get(0).equals("domain")) {
				domains = words.stream().skip(1).filter((domain) -> !domain.equals(".")).toList();
			}
			if (words.get(0).equals("nameserver") && words.size() > 1) {
				nameServers.add(words.get(1));
			}
			useTcp |= words.get(0).equals("options") && words.contains("use-vc");
			for (String word : words) {
				if (word.matches("ndots:\\d{1,2}")) {
					ndots = Integer.parseInt(word.substring("ndots:".length()));
				}
			}
		}
		return new SearchDomains(domains, ndots, List.copyOf(nameServers), useTcp);
	}

	/** Returns the same list for use with other name servers than the system's. */
	public SearchDomains withoutNameServers() {
		return new SearchDomains(this.domains, this.ndots, List.of(), false);
	}

	/** Returns the names to query, in the order of the system's resolver. */
	public List<String> expand(String name) {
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
	public String bypass(String host, Path hostsFile) {
		return (this.domains.isEmpty() || !host.contains(".") || isListed(host, hostsFile)) ? host : host + ".";
	}

	static boolean isListed(String host, Path hostsFile) {
		return Stream.of(readOrEmpty(hostsFile).replaceAll("#.*", "").split("\\s+", -1))
			.anyMatch(host::equalsIgnoreCase);
	}

}
