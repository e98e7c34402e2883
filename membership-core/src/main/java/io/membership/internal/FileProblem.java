package io.membership.internal;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

import io.membership.internal.spi.SafeText;

/**
 * Describes why a file cannot be used, because the message of most file system exceptions
 * is only the path.
 */
public final class FileProblem {

	private FileProblem() {
	}

	/**
	 * Returns the reason for a failure, or else the exception's message.
	 * @return the reason in words, safe to display
	 */
	public static String of(IOException failure) {
		if (failure instanceof AccessDeniedException) {
			return "access is denied";
		}
		if (failure instanceof NoSuchFileException) {
			return "it does not exist";
		}
		if (failure instanceof NotDirectoryException) {
			return "a part of its path is not a directory";
		}
		if (failure instanceof CharacterCodingException) {
			return "it is not valid UTF-8 text";
		}
		String reason = (failure instanceof FileSystemException file && file.getReason() != null) ? file.getReason()
				: failure.getMessage();
		return (reason != null) ? SafeText.of(reason) : failure.getClass().getSimpleName();
	}

}
