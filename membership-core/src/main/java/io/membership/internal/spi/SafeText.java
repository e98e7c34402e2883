package io.membership.internal.spi;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.HexFormat;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;

/**
 * Makes text from the network safe to display. Escapes everything that could forge a log
 * line, control a terminal, or make text appear different from what it is (control and
 * formatting characters, line separators, text direction, broken surrogates), and doubles
 * backslashes, so that an escape cannot be forged either.
 */
public final class SafeText {

	/** Longest result of {@link #of}, in characters. */
	public static final int MAX_LENGTH = 128;

	/** Leaves room for an explanation around text that was already truncated. */
	private static final int MAX_MESSAGE_LENGTH = 2 * MAX_LENGTH;

	private static final int MAX_CAUSE_DEPTH = 5;

	private static final char ELLIPSIS = '\u2026';

	private SafeText() {
	}

	/**
	 * Escapes and truncates.
	 * @param wireText the text; {@code null} becomes {@code "null"}
	 * @return at most {@value #MAX_LENGTH} characters; the last is an ellipsis if
	 * something was cut off
	 */
	public static String of(@Nullable String wireText) {
		return escapeAndTruncate(wireText, MAX_LENGTH);
	}

	/**
	 * Describes an exception and its causes in one line. Log this instead of an exception
	 * that can quote a peer, as those of TLS engines and HTTP clients do.
	 */
	public static String describe(Throwable failure) {
		StringJoiner text = new StringJoiner(", caused by ");
		Throwable cause = failure;
		for (int i = 0; i < MAX_CAUSE_DEPTH && cause != null; i++, cause = cause.getCause()) {
			text.add(cause.getClass().getSimpleName() + ": "
					+ escapeAndTruncate(cause.getMessage(), MAX_MESSAGE_LENGTH));
		}
		return text.toString();
	}

	private static String escapeAndTruncate(@Nullable String wireText, int maxLength) {
		if (wireText == null) {
			return "null";
		}
		if (wireText.length() <= maxLength && isPlainAscii(wireText)) {
			return wireText;
		}
		StringBuilder safe = new StringBuilder(maxLength);
		for (int i = 0; i < wireText.length();) {
			int codePoint = wireText.codePointAt(i);
			i += Character.charCount(codePoint);
			String next = escape(codePoint);
			boolean more = i < wireText.length();
			if (safe.length() + next.length() > (more ? maxLength - 1 : maxLength)) {
				return safe.append(ELLIPSIS).toString();
			}
			safe.append(next);
		}
		return safe.toString();
	}

	/**
	 * Returns the given exception, or a substitute if printing it throws, for example
	 * from an application's {@code getMessage()}. Loggers propagate such a failure, which
	 * would stop the member.
	 */
	public static Throwable printable(Throwable failure) {
		try {
			failure.printStackTrace(new PrintWriter(Writer.nullWriter()).append(failure.getMessage()));
			return failure;
		}
		catch (Throwable ex) {
			Throwable substitute = new IllegalStateException("Unprintable " + failure.getClass().getName());
			substitute.setStackTrace(failure.getStackTrace());
			return substitute;
		}
	}

	private static boolean isPlainAscii(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (text.charAt(i) < ' ' || text.charAt(i) > '~' || text.charAt(i) == '\\') {
				return false;
			}
		}
		return true;
	}

	private static String escape(int codePoint) {
		return switch (codePoint) {
			case '\n' -> "\\n";
			case '\r' -> "\\r";
			case '\t' -> "\\t";
			case '\\' -> "\\\\";
			default -> isHarmless(codePoint) ? Character.toString(codePoint) : unicodeEscape(codePoint);
		};
	}

	private static boolean isHarmless(int codePoint) {
		return switch (Character.getType(codePoint)) {
			case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.LINE_SEPARATOR,
					Character.PARAGRAPH_SEPARATOR, Character.PRIVATE_USE, Character.UNASSIGNED ->
				false;
			default -> true;
		};
	}

	private static String unicodeEscape(int codePoint) {
		return (codePoint <= 0xffff) ? "\\u" + HexFormat.of().toHexDigits((char) codePoint)
				: "\\u{" + Integer.toHexString(codePoint) + "}";
	}

}
