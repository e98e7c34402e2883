package io.membership.agent.internal.handler;

import java.util.ArrayList;
import java.util.List;

import io.membership.internal.spi.SafeText;

/**
 * Splits a command line into a program and its arguments, without any expansion: no
 * variables, globs, redirection or operators. Spaces, tabs and line breaks separate
 * arguments. Single quotes preserve all characters; double quotes preserve all but a
 * backslash before a double quote or a backslash; elsewhere a backslash escapes the next
 * character. Adjacent quoted and unquoted parts form one argument, and {@code ''} is an
 * empty one.
 */
final class CommandLine {

	private final String text;

	private final List<String> arguments = new ArrayList<>();

	private final StringBuilder currentArgument = new StringBuilder();

	private boolean inArgument;

	private int position;

	private CommandLine(String text) {
		this.text = text;
	}

	/**
	 * Splits a command line.
	 * @throws IllegalArgumentException if a quote is not closed, the line ends with a
	 * backslash, contains a NUL or names no program
	 */
	static List<String> split(String text) {
		CommandLine line = new CommandLine(text);
		if (text.indexOf('\0') >= 0) {
			throw line.invalidScriptException("it contains a NUL");
		}
		while (line.position < text.length()) {
			line.parseNextCharacter();
		}
		line.finishArgument();
		if (line.arguments.isEmpty() || line.arguments.get(0).isEmpty()) {
			throw line.invalidScriptException("it names no program");
		}
		return List.copyOf(line.arguments);
	}

	private void parseNextCharacter() {
		char c = this.text.charAt(this.position++);
		switch (c) {
			case ' ', '\t', '\n', '\r' -> finishArgument();
			case '\'', '"' -> parseQuotedText(c);
			case '\\' -> appendLiteral(requireNextCharacter("it ends with a backslash"));
			default -> appendLiteral(c);
		}
	}

	private void parseQuotedText(char quote) {
		this.inArgument = true;
		char c = requireNextCharacter("a quote is not closed");
		while (c != quote) {
			if (c == '\\' && quote == '"') {
				char escaped = requireNextCharacter("a quote is not closed");
				if (escaped != '"' && escaped != '\\') {
					this.currentArgument.append('\\');
				}
				c = escaped;
			}
			this.currentArgument.append(c);
			c = requireNextCharacter("a quote is not closed");
		}
	}

	private void appendLiteral(char c) {
		this.inArgument = true;
		this.currentArgument.append(c);
	}

	private char requireNextCharacter(String problem) {
		if (this.position == this.text.length()) {
			throw invalidScriptException(problem);
		}
		return this.text.charAt(this.position++);
	}

	private void finishArgument() {
		if (this.inArgument) {
			this.arguments.add(this.currentArgument.toString());
			this.currentArgument.setLength(0);
			this.inArgument = false;
		}
	}

	private IllegalArgumentException invalidScriptException(String problem) {
		return new IllegalArgumentException(
				"Invalid script '" + SafeText.of(this.text) + "' of an event handler: " + problem);
	}

}
