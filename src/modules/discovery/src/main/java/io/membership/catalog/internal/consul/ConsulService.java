package io.membership.catalog.internal.consul;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.ServiceDefinition;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * Translates a service to a registration that Consul accepts and interprets the same way,
 * and records what could not be translated. Immutable.
 */
final class ConsulService {

	private static final String MEMBER_METADATA_KEY = "membership-member";

	/** Keys that are kept first if there are too many, because clients act on them. */
	private static final Set<String> ESSENTIAL_METADATA_KEYS = Set.of("secure", "weight", "zone", "management.port",
			"management.context-path", CatalogInstance.REASON);

	private static final int MAX_METADATA_KEYS = 64;

	private static final int MAX_KEY_LENGTH = 128;

	private static final int MAX_VALUE_BYTES = 512;

	private static final int MAX_LOGGED_KEYS = 10;

	private static final Pattern INVALID_KEY_CHARACTER = Pattern.compile("[^A-Za-z0-9_-]");

	private static final Pattern DNS_LABEL = Pattern.compile("[A-Za-z0-9-]{1,63}");

	private static final Pattern ID_ESCAPE_SEQUENCE = Pattern.compile("~([0-9a-f]{4})|~~.*");

	private final ServiceDefinition originalDefinition;

	private final String id;

	private final String address;

	private final Map<String, String> metadata = new TreeMap<>();

	private final List<String> renamedKeys = new ArrayList<>();

	private final List<String> translationProblems = new ArrayList<>();

	ConsulService(String member, ServiceDefinition service) {
		this.originalDefinition = service;
		this.id = toConsulId(member, service.id());
		// Clients of Consul add the brackets of an IPv6 address themselves.
		this.address = service.address().replaceFirst("^\\[(.*)]$", "$1");
		this.metadata.put(MEMBER_METADATA_KEY, SafeText.of(member));
		translateMetadata(service.metadata());
		if (this.address.isEmpty()) {
			this.translationProblems.add("it has no address, so Consul returns that of its agent");
		}
		if (!DNS_LABEL.matcher(service.name()).matches()) {
			this.translationProblems.add("its name is not a DNS label, so DNS queries may not find it");
		}
	}

	/**
	 * Returns an ID that is unique within an agent, which may serve several members. It
	 * is safe in a URL path, which Consul normalizes even if it is percent-encoded.
	 */
	static String toConsulId(String member, String localId) {
		String id = escapeIdPart(member, "._-") + ":" + escapeIdPart(localId, "._-:");
		// Consul's servers ignore the case of an ID. Append a hash, so that IDs that
		// differ only in case do not collide.
		return id.equals(id.toLowerCase(Locale.ROOT)) ? id : id + "~~" + Integer.toHexString(id.hashCode());
	}

	private static String escapeIdPart(String text, String allowed) {
		StringBuilder escaped = new StringBuilder();
		for (int i = 0; i < text.length(); i++) {
			char next = text.charAt(i);
			if ((next <= 'z' && Character.isLetterOrDigit(next)) || allowed.indexOf(next) >= 0) {
				escaped.append(next);
			}
			else {
				escaped.append('~').append(HexFormat.of().toHexDigits(next));
			}
		}
		return escaped.toString();
	}

	/**
	 * Returns the local ID of a listed service, or null if the member did not register
	 * it.
	 */
	static @Nullable String localId(String member, @Nullable Object listed) {
		String id = Json.textField(listed, "ID");
		String localId = ID_ESCAPE_SEQUENCE.matcher(id.substring(id.indexOf(':') + 1))
			.replaceAll((escape) -> (escape.group(1) != null)
					? Matcher.quoteReplacement(String.valueOf((char) HexFormat.fromHexDigits(escape.group(1)))) : "");
		boolean marked = Json.field(Json.field(listed, "Meta"), MEMBER_METADATA_KEY) != null;
		return (marked && !localId.isEmpty() && toConsulId(member, localId).equals(id)) ? localId : null;
	}

	private void translateMetadata(Map<String, String> source) {
		List<String> keys = new ArrayList<>(source.keySet());
		keys.sort(Comparator.comparing((String key) -> !ESSENTIAL_METADATA_KEYS.contains(key))
			.thenComparing((key) -> INVALID_KEY_CHARACTER.matcher(key).find()));
		Map<String, List<String>> omitted = new TreeMap<>();
		for (String key : keys) {
			String valid = INVALID_KEY_CHARACTER.matcher(key).replaceAll("-");
			String value = source.getOrDefault(key, "");
			String reason = reasonToOmit(valid, value);
			if (reason != null) {
				omitted.computeIfAbsent(reason, (first) -> new ArrayList<>()).add(SafeText.of(key));
				continue;
			}
			this.metadata.put(valid, value);
			if (!valid.equals(key)) {
				this.renamedKeys.add(SafeText.of(key) + " to " + valid);
			}
		}
		omitted.forEach((reason, all) -> this.translationProblems
			.add("the metadata " + all.subList(0, Math.min(MAX_LOGGED_KEYS, all.size()))
					+ ((all.size() > MAX_LOGGED_KEYS) ? " and " + (all.size() - MAX_LOGGED_KEYS) + " more" : "")
					+ " is omitted, because " + reason));
	}

	private @Nullable String reasonToOmit(String key, String value) {
		if (key.isEmpty() || key.length() > MAX_KEY_LENGTH) {
			return "a key must have 1 to " + MAX_KEY_LENGTH + " characters";
		}
		if (key.startsWith("consul-")) {
			return "the prefix 'consul-' is reserved";
		}
		if (value.getBytes(StandardCharsets.UTF_8).length > MAX_VALUE_BYTES) {
			return "a value is limited to " + MAX_VALUE_BYTES + " bytes";
		}
		if (this.metadata.containsKey(key)) {
			return "another key has the same name in Consul";
		}
		return (this.metadata.size() == MAX_METADATA_KEYS) ? "a service is limited to " + MAX_METADATA_KEYS + " keys"
				: null;
	}

	Map<String, Object> registrationBody(Map<String, Object> check) {
		return Map.of("ID", this.id, "Name", this.originalDefinition.name(), "Address", this.address, "Port",
				this.originalDefinition.port(), "Tags", this.originalDefinition.tags(), "Meta", this.metadata, "Check",
				check);
	}

	/** Returns whether a listed service is what this registration creates. */
	boolean matchesListedService(@Nullable Object listed) {
		int port = (Json.field(listed, "Port") instanceof Number number) ? number.intValue() : 0;
		return this.originalDefinition.name().equals(Json.textField(listed, "Service"))
				&& this.address.equals(Json.textField(listed, "Address")) && this.originalDefinition.port() == port
				&& this.originalDefinition.tags().equals(Json.asList(Json.field(listed, "Tags")))
				&& this.metadata.equals(Json.field(listed, "Meta"));
	}

	ServiceDefinition originalDefinition() {
		return this.originalDefinition;
	}

	String id() {
		return this.id;
	}

	List<String> renamedKeys() {
		return this.renamedKeys;
	}

	List<String> translationProblems() {
		return this.translationProblems;
	}

}
