package io.membership.seeds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.membership.gossip.SeedProvider;
import io.membership.internal.FileProblem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads members to join from a text file, one address per line. Text after a {@code #} is
 * a comment; empty lines are ignored. The file is read at each attempt, so it may change;
 * a missing file counts as empty.
 *
 * @since 0.1.0
 */
public final class FileSeeds implements SeedProvider {

	private static final Logger logger = LoggerFactory.getLogger(FileSeeds.class);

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
			List<String> seeds = new ArrayList<>();
			for (String line : Files.readAllLines(this.file)) {
				int comment = line.indexOf('#');
				String address = ((comment < 0) ? line : line.substring(0, comment)).strip();
				if (!address.isEmpty()) {
					seeds.add(address);
				}
			}
			return seeds;
		}
		catch (NoSuchFileException ex) {
			logger.debug("The seeds file {} does not exist yet", this.file);
			return List.of();
		}
		catch (IOException ex) {
			throw new IOException("The seeds file " + this.file + " cannot be read: " + FileProblem.of(ex), ex);
		}
	}

}
