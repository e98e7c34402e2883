package io.membership.cluster.internal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * Estimates the size of a regular expression's compiled program. RE2 matches in linear
 * time, but nested counted repetitions multiply: a dozen characters make a program of a
 * million steps, and the expressions of a query are unauthenticated. The estimate is
 * rough, and errs on the large side.
 */
public final class RegexCost {

	/** Expressions of a higher cost are refused. */
	static final int MAX_COST = 1000;

	/** Limits the depth of groups, which could overflow the stack of RE2/J's compiler. */
	private static final int MAX_NESTING = 100;

	/**
	 * RE2/J 1.8 loops forever when it folds the case of U+1C80 to U+1C88, even within a
	 * range.
	 */
	private static final Pattern ENDLESS_FOLDING = Pattern.compile("(?s)\\(\\?[msU]*i.*(\\\\x\\{|[^\\x00-\\x{1c7f}])");

	private final String expression;

	private final Deque<Long> enclosingGroupSizes = new ArrayDeque<>();

	private long groupSize;

	/** Size of the atom that a repetition would repeat. */
	private long lastAtomSize;

	private RegexCost(String expression) {
		this.expression = expression;
	}

	/**
	 * Returns whether an expression can be compiled and matched at low cost.
	 * @param expression the expression, in RE2's notation, valid or not
	 * @return {@code false} if it must be refused
	 */
	public static boolean isCheap(String expression) {
		return expression.length() <= MAX_COST && !ENDLESS_FOLDING.matcher(expression).find()
				&& new RegexCost(expression).estimateCost() <= MAX_COST;
	}

	private long estimateCost() {
		for (int i = 0; i < this.expression.length(); i++) {
			switch (this.expression.charAt(i)) {
				case '\\' -> i = this.expression.startsWith("Q", i + 1) ? scanQuotedText(i + 2) : scanEscape(i + 1);
				case '[' -> {
					i = skipCharacterClass(i + 1);
					addAtom(1);
				}
				case '(' -> i = openGroup(i);
				case '*', '+', '?' -> {
					this.lastAtomSize++;
					this.groupSize++;
				}
				case ')' -> closeGroup();
				case '{' -> i = scanRepetition(i);
				default -> addAtom(1);
			}
			if (this.groupSize > MAX_COST || this.enclosingGroupSizes.size() > MAX_NESTING) {
				return Long.MAX_VALUE;
			}
		}
		while (!this.enclosingGroupSizes.isEmpty()) {
			closeGroup();
		}
		return this.groupSize;
	}

	private void addAtom(long size) {
		this.lastAtomSize = size;
		this.groupSize += size;
	}

	/**
	 * Opens a group and returns the last position read. Flags such as {@code (?i)} are
	 * not groups: a repetition after them applies to the preceding atom.
	 */
	private int openGroup(int at) {
		if (this.expression.startsWith("(?", at)) {
			int end = at + 2;
			while (end < this.expression.length() && "imsU-".indexOf(this.expression.charAt(end)) >= 0) {
				end++;
			}
			if (this.expression.startsWith(")", end)) {
				return end;
			}
		}
		this.enclosingGroupSizes.push(this.groupSize);
		this.groupSize = 0;
		return at;
	}

	/** Counts literal text up to {@code \E}, and returns its last position. */
	private int scanQuotedText(int from) {
		int end = from;
		while (end < this.expression.length() && !this.expression.startsWith("\\E", end)) {
			addAtom(1);
			end++;
		}
		return end + 1;
	}

	private void closeGroup() {
		long inner = this.groupSize + 2;
		this.groupSize = this.enclosingGroupSizes.isEmpty() ? 0 : this.enclosingGroupSizes.pop();
		addAtom(inner);
	}

	/** Counts an escape sequence; returns the index of its end. */
	private int scanEscape(int at) {
		addAtom(1);
		if (at + 1 < this.expression.length() && "pPx".indexOf(this.expression.charAt(at)) >= 0
				&& this.expression.charAt(at + 1) == '{') {
			int end = this.expression.indexOf('}', at);
			return (end >= 0) ? end : at;
		}
		return at;
	}

	/** Skips a character class; returns the index of its end. */
	private int skipCharacterClass(int from) {
		int i = from;
		if (i < this.expression.length() && this.expression.charAt(i) == '^') {
			i++;
		}
		// A closing bracket is a literal if it is the first character of the class.
		for (int first = i; i < this.expression.length(); i++) {
			char c = this.expression.charAt(i);
			if (c == '\\') {
				i++;
			}
			else if (i > first && this.expression.startsWith("-[:", i)) {
				// This bracket may end a range or start a named class such as [:alpha:].
				// A wrong guess could hide a repetition, so refuse the expression.
				this.groupSize += MAX_COST;
			}
			else if (this.expression.startsWith("[:", i)) {
				int end = this.expression.indexOf(":]", i + 2);
				i = (end >= 0) ? end + 1 : i;
			}
			else if (c == ']' && i > first) {
				return i;
			}
		}
		return from;
	}

	/**
	 * Multiplies the size of the last atom if a repetition follows; returns the index of
	 * its end.
	 */
	private int scanRepetition(int at) {
		int end = this.expression.indexOf('}', at);
		if (end < 0) {
			addAtom(1);
			return at;
		}
		long most = 0;
		for (String bound : this.expression.substring(at + 1, end).split(",", -1)) {
			if (bound.length() > 4 || !bound.chars().allMatch((c) -> c >= '0' && c <= '9')) {
				addAtom(1);
				return at;
			}
			most = Math.max(most, bound.isEmpty() ? 0 : Integer.parseInt(bound));
		}
		long repeated = (this.lastAtomSize + 1) * Math.max(1, most);
		this.groupSize += repeated - this.lastAtomSize;
		this.lastAtomSize = repeated;
		return end;
	}

}
