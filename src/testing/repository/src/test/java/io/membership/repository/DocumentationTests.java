package io.membership.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.gossip.MemberlistConfig;
import io.membership.repository.ConfigurationMetadata.Property;
import io.membership.spring.internal.spi.MeterDefinition;
import io.micrometer.core.instrument.Meter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The tables of properties and meters in the documentation are written from the code:
 * {@code -Ddocs.rewrite=true} writes them, otherwise they must be as they would be
 * written.
 */
@Tag("checks")
class DocumentationTests {

	private static final String GENERATED = "<!-- Written by DocumentationTests from the code; "
			+ "-Ddocs.rewrite=true rewrites it. -->\n\n";

	/** In the order in which a new user needs them. */
	private static final List<String> COMMON = Stream
		.of("join", "cluster-name", "bind-port", "node-name", "tags", "encryption.keys", "encryption.required",
				"advertise-address", "bind-address", "seeds.dns", "seeds.jdbc.enabled", "profile", "enabled",
				"wait-for-join", "quorum.size", "ssl.bundle", "remote-events.enabled", "remote-events.caches")
		.map((name) -> "membership." + name)
		.toList();

	/** The titles of the sections, by a pattern for their names. The first match wins. */
	private static final List<Map.Entry<String, String>> SECTIONS = List.of(
			Map.entry("membership\\.(services\\..*|seeds\\.discovery-client)",
					"Service discovery (membership-discovery)"),
			Map.entry("membership\\.remote-events\\..*", "Remote events and caching (membership-bus)"),
			Map.entry("membership\\.maps\\..*", "Replicated maps (membership-channels)"),
			Map.entry("membership\\.quorum\\..*", "Scheduled jobs (membership-jobs)"),
			Map.entry("membership\\.(rpc|event-handler|seeds\\.mdns).*", "Serf agent features (membership-agent)"),
			Map.entry("membership\\.test\\..*", "Testing (membership-spring-boot-starter-test)"),
			Map.entry("management\\..*", "Actuator"));

	private static final String CORE = "Core properties";

	/** Defaults that differ between the profiles. */
	private static final Map<String, Function<MemberlistConfig, Object>> BY_PROFILE = Map.ofEntries(
			Map.entry("membership.push-pull.interval", (config) -> config.pushPull().interval()),
			Map.entry("membership.transport.tcp-timeout", (config) -> config.transport().tcpTimeout()),
			Map.entry("membership.members.dead-node-reclaim-time", (config) -> config.members().deadNodeReclaimTime()),
			Map.entry("membership.seeds.retry.interval", (config) -> config.seeds().retry().interval()),
			Map.entry("membership.gossip.interval", (config) -> config.gossip().interval()),
			Map.entry("membership.gossip.nodes", (config) -> config.gossip().nodes()),
			Map.entry("membership.gossip.to-the-dead-time", (config) -> config.gossip().toTheDeadTime()),
			Map.entry("membership.gossip.retransmit-multiplier", (config) -> config.gossip().retransmitMultiplier()),
			Map.entry("membership.probe.interval", (config) -> config.probe().interval()),
			Map.entry("membership.probe.timeout", (config) -> config.probe().timeout()),
			Map.entry("membership.probe.indirect-checks", (config) -> config.probe().indirectChecks()),
			Map.entry("membership.suspicion.multiplier", (config) -> config.suspicion().multiplier()));

	@Test
	void thePropertyTableMatchesTheMetadata() throws IOException {
		StringBuilder text = new StringBuilder(GENERATED).append("# Properties\n\n")
			.append("You can also set any property as an environment variable: use uppercase, replace dots with "
					+ "underscores and omit dashes (`MEMBERSHIP_SEEDS_RETRY_MAXDELAY`).\nWhere three defaults are listed, they are for the "
					+ "lan / wan / local profiles. A list is comma-separated. Write durations with a unit (`10s`).\n\n"
					+ "A [misspelled key](member-configuration.md#property-values) fails the startup, as does a feature whose "
					+ "module is missing.\n\n"
					+ "The [common properties](#common-properties) that need no optional module are [stable](artifacts.md#api-stability), "
					+ "as are the security settings: `encryption.*`, `ssl.*`, and `transport.cidrs-allowed`. "
					+ "All other properties can change in any minor version.\n");
		Map<String, Property> properties = new TreeMap<>();
		ConfigurationMetadata.properties().forEach((property) -> properties.put(property.name(), property));
		assertThat(COMMON).hasSize(18).isSubsetOf(properties.keySet());
		table(text, "Common properties", COMMON.stream().map(properties::remove).toList());
		Stream.concat(Stream.of(CORE), SECTIONS.stream().map(Map.Entry::getValue))
			.forEach((title) -> table(text, title,
					properties.values().stream().filter((property) -> section(property).equals(title)).toList()));
		check("properties.md", text.toString());
	}

	private static String section(Property property) {
		return SECTIONS.stream()
			.filter((section) -> property.name().matches(section.getKey()))
			.map(Map.Entry::getValue)
			.findFirst()
			.orElse(CORE);
	}

	private static void table(StringBuilder text, String title, List<Property> properties) {
		assertThat(properties).as(title).isNotEmpty();
		text.append("\n## " + title + "\n\n| Property | Type | Default | Description |\n| --- | --- | --- | --- |\n");
		properties.forEach((property) -> text.append("| `%s` | %s | %s | %s |\n".formatted(property.name(),
				type(property), defaultValue(property), cell(description(property)))));
	}

	/** Omits the opening words that repeat the type column. */
	private static String description(Property property) {
		return StringUtils
			.capitalize(String.valueOf(property.description()).replaceFirst("^(Comma-separated list|Map) of ", ""));
	}

	@Test
	void theMeterTableMatchesTheDefinitions() throws IOException {
		StringBuilder text = new StringBuilder(GENERATED)
			.append("""
					# Meters

					If `membership.cluster-name` is set, every meter has it as the meter tag `membership.cluster` (`membership_cluster` in Prometheus). \
					Meters never include the names of other members. [Monitoring](../guides/monitoring.md) covers the dashboards and alerts.
					""");
		AllMeters.byModule().forEach((module, meters) -> {
			text.append("\n## ").append(module).append("\n\n");
			text.append(
					"| Meter | In Prometheus | Type | Meter tags | Description |\n| --- | --- | --- | --- | --- |\n");
			meters.forEach((meter) -> text.append(row(meter)));
		});
		check("meters.md", text.toString());
	}

	private static String row(MeterDefinition meter) {
		return "| `%s` | `%s` | %s | %s | %s |\n".formatted(meter.name(),
				meter.prometheusName() + ((meter.type() == Meter.Type.TIMER) ? "_*" : ""),
				meter.type().name().toLowerCase(Locale.ROOT),
				meter.tags().entrySet().stream().map(DocumentationTests::tag).collect(Collectors.joining("; ")),
				cell(meter.description()));
	}

	@Test
	void everyDefaultThatIsMissingFromTheMetadataComesFromTheProfiles() {
		assertThat(ConfigurationMetadata.properties()
			.stream()
			.filter((property) -> property.isOurs() && property.defaultValue() == null)
			// their absence has a meaning that no value has
			.filter((property) -> !List
				.of("membership.encryption.required", "membership.wait-for-join", "membership.transport.packets",
						"membership.gossip.bandwidth")
				.contains(property.name()))
			.filter((property) -> !property.type().equals("java.lang.String")
					&& !property.type().equals("java.nio.file.Path") && !property.type().startsWith("java.util."))
			.map(Property::name)).containsExactlyInAnyOrderElementsOf(BY_PROFILE.keySet());
	}

	private static String defaultValue(Property property) {
		Function<MemberlistConfig, Object> value = BY_PROFILE.get(property.name());
		if (value != null) {
			List<String> values = Stream
				.of(MemberlistConfig.lan("a"), MemberlistConfig.wan("a"), MemberlistConfig.local("a"))
				.map(value)
				.map(DocumentationTests::text)
				.toList();
			Set<String> different = new LinkedHashSet<>(values);
			return "`" + ((different.size() == 1) ? values.get(0) : String.join("` / `", values)) + "`";
		}
		Object fixed = property.defaultValue();
		return (fixed == null) ? "" : "`" + fixed.toString().replace("read_only", "read-only") + "`";
	}

	private static String text(Object value) {
		if (value instanceof Duration duration) {
			return DurationStyle.SIMPLE.print(duration,
					(duration.toMillis() % 1000 == 0) ? ChronoUnit.SECONDS : ChronoUnit.MILLIS);
		}
		return value.toString();
	}

	private static String type(Property property) {
		return switch (property.type()) {
			case "java.util.List<java.lang.String>", "java.util.Set<java.lang.String>" -> "list of text";
			case "java.lang.String" -> "text";
			case "java.lang.Integer" -> "number";
			case "java.lang.Boolean" -> "`true` or `false`";
			case "java.time.Duration" -> "duration";
			case "org.springframework.util.unit.DataSize" -> "size";
			case "org.springframework.boot.actuate.endpoint.Access" -> "`none`, `read-only` or `unrestricted`";
			case "io.membership.spring.internal.properties.MembershipProperties$Profile" -> "`lan`, `wan` or `local`";
			case "io.membership.spring.internal.properties.MembershipProperties$Protocol" -> "`serf` or `memberlist`";
			case "io.membership.PacketProtocol" -> "`udp` or `tcp`";
			case "java.util.Map<java.lang.String,java.lang.String>" -> "map of texts";
			case "io.membership.discovery.internal.properties.MembershipServicesProperties$Scheme" ->
				"`auto`, `http` or `https`";
			case "io.membership.spring.internal.properties.SeedsProperties$InitializeSchema" ->
				"`embedded`, `always` or `never`";
			case "java.nio.file.Path" -> "path";
			default -> throw new IllegalStateException("No word for " + property.type());
		};
	}

	private static String tag(Map.Entry<String, List<String>> tag) {
		return "`" + tag.getKey() + "`" + (tag.getValue().isEmpty() ? "" : ": " + String.join(", ", tag.getValue()));
	}

	private static String cell(String text) {
		return text.replace("|", "\\|").replace("<", "&lt;");
	}

	private static void check(String file, String expected) throws IOException {
		Path path = Path.of(System.getProperty("basedir", "."), "../..", "docs", "reference", file);
		if (Boolean.getBoolean("docs.rewrite")) {
			Files.createDirectories(path.getParent());
			Files.writeString(path, expected);
		}
		assertThat(path).exists();
		assertThat(Files.readString(path)).as("%s is out of date; -Ddocs.rewrite=true rewrites it", file)
			.isEqualTo(expected);
	}

}
