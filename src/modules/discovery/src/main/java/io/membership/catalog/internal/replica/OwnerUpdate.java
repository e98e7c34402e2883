package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

import io.membership.catalog.CatalogConfig;
import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;

/**
 * An update of the services of one owner, complete or partial. Only the owner creates
 * updates; other members pass them on in exchanges.
 * <p>
 * The owner gives each version of each entry a new, larger number. The manifest is the
 * set of numbers valid at a moment: it shows which entries exist, which were removed and,
 * by comparison, which ones a replica is missing. Tombstones are not needed. <pre>
 *  owner | epoch | sequence | manifest: count, differences | entries: count, (number,
 * bytes)
 * </pre>
 *
 * @param owner name of the member that runs the services
 * @param epoch identifies the run of the owner; a later run has a higher epoch
 * @param sequence number of the latest change in this epoch
 * @param manifest numbers of the valid entries, ascending
 * @param entries entries of the manifest, not necessarily all
 */
public record OwnerUpdate(String owner, long epoch, long sequence, long[] manifest, List<StoredEntry> entries) {

	private static final int FORMAT_VERSION = 1;

	private static final int MAX_OWNER_NAME_LENGTH = 4096;

	public static byte[] encode(List<OwnerUpdate> updates) {
		ByteWriter out = new ByteWriter().u8(FORMAT_VERSION);
		for (OwnerUpdate update : updates) {
			out.text(update.owner).varint(update.epoch).varint(update.sequence).varint(update.manifest.length);
			long last = 0;
			for (long number : update.manifest) {
				out.varint(number - last);
				last = number;
			}
			out.varint(update.entries.size());
			update.entries.forEach((entry) -> out.varint(entry.sequenceNumber()).bytes(entry.encoded()));
		}
		return out.toByteArray();
	}

	/** Splits encoded updates into messages of about the given size. */
	static List<byte[]> split(byte[] bytes, int size) {
		if (bytes.length <= size) {
			return List.of(bytes);
		}
		List<byte[]> parts = new ArrayList<>();
		ByteReader in = new ByteReader(bytes, 1);
		int start = 1;
		while (start < bytes.length) {
			int end = skipToEndOfPart(in, bytes.length, start + size);
			parts.add(new ByteWriter().u8(bytes[0]).raw(Arrays.copyOfRange(bytes, start, end)).toByteArray());
			start = end;
		}
		return parts;
	}

	private static int skipToEndOfPart(ByteReader in, int length, int atLeast) {
		try {
			while (!in.isAtEnd() && length - in.remaining() < atLeast) {
				Raw.readFrom(in);
			}
			return length - in.remaining();
		}
		catch (WireException ex) {
			// Keep the malformed rest in this part. Decoding it reports the error.
			return length;
		}
	}

	int minEncodedSize() {
		return this.owner.length() + this.manifest.length
				+ this.entries.stream().mapToInt((entry) -> entry.encoded().length).sum();
	}

	/**
	 * Decodes updates. A message can carry the updates of many owners, so one that is
	 * invalid or exceeds a limit is skipped. Broken framing discards the rest of the
	 * message.
	 * @param refused receives the reason for each update that is skipped
	 */
	public static List<OwnerUpdate> decode(byte[] bytes, CatalogConfig.Limits limits, Consumer<WireException> refused) {
		List<OwnerUpdate> updates = new ArrayList<>();
		try {
			ByteReader in = new ByteReader(bytes, 0);
			if (in.u8() != FORMAT_VERSION) {
				throw WireException.invalidVersion("unsupported catalog version");
			}
			while (!in.isAtEnd()) {
				Raw raw = Raw.readFrom(in);
				try {
					updates.add(raw.toValidatedUpdate(limits));
				}
				catch (WireException ex) {
					refused.accept(ex);
				}
			}
		}
		catch (WireException ex) {
			// The framing is broken, so the remaining updates cannot be read.
			refused.accept(ex);
		}
		return updates;
	}

	/**
	 * An update that has been parsed but not validated.
	 *
	 * @param manifestDeltas differences between the numbers of the manifest
	 * @param entryNumbers numbers of the entries
	 * @param entries bytes of the entries
	 */
	private record Raw(String owner, long epoch, long sequence, long[] manifestDeltas, long[] entryNumbers,
			List<byte[]> entries) {

		static Raw readFrom(ByteReader in) throws WireException {
			String owner = in.text(in.remaining());
			long epoch = in.varint();
			long sequence = in.varint();
			// Each element takes at least one byte. Bound the count by the remaining
			// bytes, so that a forged count cannot allocate a huge array.
			long[] steps = new long[in.boundedVarint(in.remaining())];
			for (int i = 0; i < steps.length; i++) {
				steps[i] = in.varint();
			}
			long[] numbers = new long[in.boundedVarint(in.remaining())];
			List<byte[]> entries = new ArrayList<>();
			for (int i = 0; i < numbers.length; i++) {
				numbers[i] = in.varint();
				entries.add(in.bytes(in.remaining()));
			}
			return new Raw(owner, epoch, sequence, steps, numbers, entries);
		}

		OwnerUpdate toValidatedUpdate(CatalogConfig.Limits limits) throws WireException {
			if (this.epoch < 0 || this.sequence < 0 || this.owner.isEmpty()
					|| this.owner.length() > MAX_OWNER_NAME_LENGTH) {
				throw WireException.malformed("owner, epoch or sequence out of range");
			}
			if (this.manifestDeltas.length > limits.services()
					|| this.entryNumbers.length > this.manifestDeltas.length) {
				throw WireException.tooLarge(this.manifestDeltas.length + " services of " + SafeText.of(this.owner)
						+ " are over the limit of " + limits.services());
			}
			long[] manifest = new long[this.manifestDeltas.length];
			long last = 0;
			for (int i = 0; i < manifest.length; i++) {
				if (this.manifestDeltas[i] <= 0 || this.manifestDeltas[i] > this.sequence - last) {
					throw WireException.malformed("service sequence numbers are out of order or range");
				}
				last += this.manifestDeltas[i];
				manifest[i] = last;
			}
			long bytes = 0;
			List<StoredEntry> stored = new ArrayList<>();
			for (int i = 0; i < this.entryNumbers.length; i++) {
				byte[] encoded = this.entries.get(i);
				if (Arrays.binarySearch(manifest, this.entryNumbers[i]) < 0) {
					throw WireException.malformed("a service has an unlisted sequence number");
				}
				bytes += encoded.length;
				if (encoded.length > limits.entryBytes() || bytes > limits.memberBytes()) {
					throw WireException
						.tooLarge("the services of " + SafeText.of(this.owner) + " are over the limit of "
								+ limits.memberBytes() + " bytes, or one is over " + limits.entryBytes());
				}
				stored.add(new StoredEntry(this.entryNumbers[i], encoded, EntryCodec.decode(encoded)));
			}
			return new OwnerUpdate(this.owner, this.epoch, this.sequence, manifest, stored);
		}

	}

}
