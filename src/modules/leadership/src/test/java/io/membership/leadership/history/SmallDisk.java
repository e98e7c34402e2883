package io.membership.leadership.history;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.membership.testing.ProgramResult;

import static org.assertj.core.api.Assertions.assertThat;

/** A directory with a size, which a test can use up. */
final class SmallDisk implements AutoCloseable {

	private static final String SIZE = "size=32m";

	private final Path directory;

	private final Path ballast;

	SmallDisk(Path directory) {
		this.directory = directory;
		this.ballast = directory.resolve("ballast");
		try {
			Files.createDirectory(directory);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		ProgramResult mounted = ProgramResult.of("mount", "-t", "tmpfs", "-o", SIZE, "tmpfs", directory.toString());
		assertThat(mounted.isSuccess()).as(mounted.output()).isTrue();
	}

	/** Writes until there is no room. */
	void fill() {
		byte[] block = new byte[4096];
		try (OutputStream out = Files.newOutputStream(this.ballast)) {
			while (true) {
				out.write(block);
			}
		}
		catch (IOException ex) {
			assertThat(this.ballast.getParent().toFile().getUsableSpace()).as(ex.toString()).isZero();
		}
	}

	void free() {
		try {
			Files.delete(this.ballast);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Also while a program uses it. */
	@Override
	public void close() {
		ProgramResult.of("umount", "--lazy", this.directory.toString());
	}

}
