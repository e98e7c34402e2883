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

	private static final long SIZE_BYTES = 16L * 1024 * 1024;

	private final Path folder;

	private final Thread shutdownHook = new Thread(this::unblock);

	/**
	 * Creates an empty disk.
	 * @param parent an existing folder for it
	 */
	public BlockableDisk(Path parent) {
		Path image = parent.resolve("disk.img");
		this.folder = parent.resolve("disk");
		try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
			file.setLength(SIZE_BYTES);
			Files.createDirectory(this.folder);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		VirtualNetwork.runCommand(List.of("mkfs.ext4", "-q", image.toString()));
		ProgramResult mounted = ProgramResult.of("mount", "-o", "loop,noatime", image.toString(),
				this.folder.toString());
		assumeTrue(mounted.isSuccess(), () -> "cannot mount a disk image: " + mounted.output());
		Runtime.getRuntime().addShutdownHook(this.shutdownHook);
	}

	/** Returns the folder where the disk is mounted. */
	public Path folder() {
		return this.folder;
	}

	/** Blocks each process that writes, until {@link #unblock()}. */
	public void block() {
		VirtualNetwork.runCommand(List.of("fsfreeze", "--freeze", this.folder.toString()));
	}

	/** Lets blocked processes continue. */
	public void unblock() {
		ProgramResult.of("fsfreeze", "--unfreeze", this.folder.toString());
	}

	/** Releases and removes the disk, also while processes have open files on it. */
	@Override
	public void close() {
		unblock();
		VirtualNetwork.runCommand(List.of("umount", "--lazy", this.folder.toString()));
		Runtime.getRuntime().removeShutdownHook(this.shutdownHook);
	}

}
