package io.membership.catalog.internal.replica;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

import io.membership.catalog.internal.replica.OwnerRecord.Version;
import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;

/**
 * The digest of a replica: the version of each record. <pre>
 *  02 | owner, epoch, complete, hash | ...
 * </pre>
 */
final class CatalogDigest {

	private static final int FORMAT_VERSION = 2;

	private static final int MAX_OWNER_NAME_LENGTH = 4096;

	private CatalogDigest() {
	}

	static byte[] encode(Collection<OwnerRecord> records) {
		ByteWriter out = new ByteWriter().u8(FORMAT_VERSION);
		for (OwnerRecord record : records) {
			Version version = record.version();
			out.text(record.owner()).varint(version.epoch()).varint(version.completeSequence()).varint(version.hash());
		}
		return out.toByteArray();
	}

	static Map<String, Version> decode(byte[] digest) throws WireException {
		ByteReader in = new ByteReader(digest, 0);
		if (in.u8() != FORMAT_VERSION) {
			throw WireException.invalidVersion("unsupported digest version");
		}
		Map<String, Version> versions = new HashMap<>();
		while (!in.isAtEnd()) {
			versions.put(in.text(MAX_OWNER_NAME_LENGTH), new Version(in.varint(), in.varint(), in.varint()));
		}
		return versions;
	}

}
