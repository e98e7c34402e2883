package io.membership.catalog.internal.replica;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;

/**
 * Encodes one entry of the catalog. Equal entries have equal bytes on all members, since
 * metadata is sorted. <pre>
 *  id | name | address | port | health | tags | metadata
 * </pre> Fields that a later version appends are ignored.
 */
public final class EntryCodec {

	private static final int MAX_TEXT_BYTES = 4096;

	private static final int MAX_COLLECTION_SIZE = 1024;

	private static final int MAX_PORT = 65535;

	private static final HealthStatus[] STATUSES_BY_ORDINAL = HealthStatus.values();

	private EntryCodec() {
	}

	public static byte[] encode(ServiceEntry entry) {
		ServiceDefinition service = entry.service();
		ByteWriter out = new ByteWriter().text(service.id())
			.text(service.name())
			.text(service.address())
			.varint(service.port())
			.u8(entry.health().ordinal())
			.varint(service.tags().size());
		service.tags().forEach(out::text);
		out.varint(service.metadata().size());
		service.metadata().forEach((key, value) -> out.text(key).text(value));
		return out.toByteArray();
	}

	public static ServiceEntry decode(byte[] bytes) throws WireException {
		ByteReader in = new ByteReader(bytes, 0);
		String id = in.text(MAX_TEXT_BYTES);
		String name = readInternedText(in);
		String address = readInternedText(in);
		int port = in.boundedVarint(MAX_PORT);
		int health = in.u8();
		int tagCount = in.boundedVarint(MAX_COLLECTION_SIZE);
		List<String> tags = new ArrayList<>();
		for (int i = 0; i < tagCount; i++) {
			tags.add(readInternedText(in));
		}
		int metadataCount = in.boundedVarint(MAX_COLLECTION_SIZE);
		Map<String, String> metadata = new TreeMap<>();
		for (int i = 0; i < metadataCount; i++) {
			String key = readInternedText(in);
			metadata.put(key, readInternedText(in));
		}
		if (id.isEmpty() || name.isEmpty()) {
			throw WireException.malformed("service without id or name");
		}
		// A later version may define a status worse than critical; treat it as critical.
		HealthStatus status = STATUSES_BY_ORDINAL[Math.min(health, STATUSES_BY_ORDINAL.length - 1)];
		return new ServiceEntry(new ServiceDefinition(id, name, address, port, tags, metadata), status);
	}

	/** Reads text that many instances have in common. */
	private static String readInternedText(ByteReader in) throws WireException {
		return in.text(MAX_TEXT_BYTES).intern();
	}

	/**
	 * Encodes an entry for registration.
	 * @throws IllegalArgumentException if other members would reject it
	 */
	public static byte[] encodeChecked(ServiceEntry entry, CatalogConfig.Limits limits) {
		ServiceDefinition service = entry.service();
		checkLength("The service ID", service.id());
		checkLength("The service name", service.name());
		checkLength("The service address", service.address());
		service.tags().forEach((tag) -> checkLength("A service tag", tag));
		service.metadata().forEach((key, value) -> {
			checkLength("A metadata key", key);
			checkLength("The value of the metadata '" + SafeText.of(key) + "'", value);
		});
		byte[] encoded = encode(entry);
		if (encoded.length > limits.entryBytes()) {
			throw new IllegalArgumentException("A service of " + encoded.length + " bytes exceeds the limit of "
					+ limits.entryBytes() + "; shorten its tags and metadata");
		}
		try {
			decode(encoded);
		}
		catch (WireException ex) {
			throw new IllegalArgumentException("A service cannot be published: " + ex.getMessage(), ex);
		}
		return encoded;
	}

	private static void checkLength(String field, String text) {
		int bytes = text.getBytes(StandardCharsets.UTF_8).length;
		if (bytes > MAX_TEXT_BYTES) {
			throw new IllegalArgumentException(
					field + " has " + bytes + " bytes, but the limit is " + MAX_TEXT_BYTES + ". Shorten it.");
		}
	}

}
