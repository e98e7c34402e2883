package io.membership.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A disk whose writes can be blocked, as with a failing controller or lost network
 * storage: a loop-mounted Linux file system that can be frozen. Requires root. Processes
 * see it if they start after its creation.
 */
public final class BlockableDisk implements AutoCloseable {

	private static final long BYTES = 16L * 1024 * 1024;

	private final Path folder;

	private final Thread atTheEnd = new Thread(this::release);

	/**
	 * Creates an empty disk.
	 * @param parent an existing folder for it
	 */
	public BlockableDisk(Path parent) {
		Path image = parent.resolve("disk.img");
		this.folder = parent.resolve("disk");
		try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
			file.setLength(BYTES);
			Files.createDirectory(this.folder);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		VirtualNetwork.run(List.of("mkfs.ext4", "-q", image.toString()));
		ProgramResult mounted = ProgramResult.of("mount", "-o", "loop,noatime", image.toString(),
				this.folder.toString());
		assumeTrue(mounted.isSuccess(), () -> "cannot mount a disk image: " + mounted.output());
		Runtime.getRuntime().addShutdownHook(this.atTheEnd);
	}

	/** Returns the folder where the disk is mounted. */
	public Path folder() {
		return this.folder;
	}

	/** Blocks each process that writes, until {@link #release()}. */
	public void block() {
		VirtualNetwork.run(List.of("fsfreeze", "--freeze", this.folder.toString()));
	}

	/** Lets blocked processes continue. */
	public void release() {
		ProgramResult.of("fsfreeze", "--unfreeze", this.folder.toString());
	}

	/** Releases and removes the disk, also while processes have open files on it. */
	@Override
	public void close() {
		release();
		VirtualNetwork.run(List.of("umount", "--lazy", this.folder.toString()));
		Runtime.getRuntime().removeShutdownHook(this.atTheEnd);
	}

}
