package io.membership.seeds;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import io.membership.gossip.SeedProvider;
import io.membership.internal.FileProblem;
import io.membership.internal.runtime.dns.InconclusiveLookupException;

/**
 * Reads members to join from a text file, separated by line breaks or commas. Text after
 * a {@code #} is a comment. The file is read at each attempt, so it may change, or be
 * created later; until then, each attempt fails.
 *
 * @since 0.1.0
 */
public final class FileSeeds implements SeedProvider {

	/** A comment, or the byte order mark that Windows tools write. */
	private static final Pattern IGNORED_TEXT = Pattern.compile("#.*|\\uFEFF");

	private static final Pattern SEPARATOR = Pattern.compile(",|\\R");

	/** Enough for tens of thousands of addresses; anything larger is the wrong file. */
	private static final long MAX_BYTES = 1024 * 1024;

	private final Path file;

	/**
	 * Creates a provider.
	 * @param file the file, in UTF-8
	 */
	public FileSeeds(Path file) {
		this.file = file;
	}

	@Override
	public String description() {
		return "file " + this.file;
	}

	@Override
	public List<String> seeds() throws IOException {
		try {
			if (Files.size(this.file) > MAX_BYTES) {
				throw new IOException("it is larger than " + MAX_BYTES + " bytes");
			}
			String text = IGNORED_TEXT.matcher(decode(Files.readAllBytes(this.file))).replaceAll("");
			return SEPARATOR.splitAsStream(text).map(String::strip).filter((seed) -> !seed.isEmpty()).toList();
		}
		catch (IOException ex) {
			IOException failure = new IOException(
					"The seeds file " + this.file + " cannot be read: " + FileProblem.of(ex), ex);
			// The file may be written only after the first member has started.
			throw (ex instanceof NoSuchFileException) ? new InconclusiveLookupException(failure) : failure;
		}
	}

	/** Windows PowerShell writes UTF-16, whose byte order mark starts with FF or FE. */
	private static CharSequence decode(byte[] bytes) throws IOException {
		boolean utf16 = bytes.length > 0 && (bytes[0] & 0xFF) >= 0xFE;
		return (utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).newDecoder().decode(ByteBuffer.wrap(bytes));
	}

}
