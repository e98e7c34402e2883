package io.membership.campaign;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;

/** The disk of one member, in memory, with its faults. */
final class Disk {

	private static final int BLOCK = 64;

	private static final int BLOCKS = 1024;

	private final FileSystem files = Jimfs.newFileSystem(Configuration.unix()
		.toBuilder()
		.setBlockSize(BLOCK)
		.setMaxSize((long) BLOCK * BLOCKS)
		.setMaxCacheSize(0)
		.build());

	private final Path snapshot = this.files.getPath("/work/snapshot");

	private final Path ballast = this.files.getPath("/work/ballast");

	Path snapshot() {
		return this.snapshot;
	}

	Path keyringFile() {
		return this.files.getPath("/work/keyring");
	}

	/** Leaves room for a few bytes only. */
	void fill() {
		try {
			for (int i = 0; i < BLOCKS; i++) {
				Files.write(this.ballast, new byte[BLOCK], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
			}
		}
		catch (IOException ex) {
			// full
		}
	}

	void free() {
		change(() -> Files.deleteIfExists(this.ballast));
	}

	/** Loses the end of the snapshot, as a crash of the machine may. */
	void tear(double share) {
		change(() -> {
			if (Files.exists(this.snapshot)) {
				byte[] content = Files.readAllBytes(this.snapshot);
				Files.write(this.snapshot, Arrays.copyOf(content, (int) (content.length * share)));
			}
		});
	}

	void lose() {
		change(() -> Files.deleteIfExists(this.snapshot));
	}

	private static void change(Change change) {
		try {
			change.run();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private interface Change {

		void run() throws IOException;

	}

}
