package io.membership.cluster.internal.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.RegexCost;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;

/**
 * Filters that select the members that answer a query. All filters must match; an invalid
 * one matches no member. As in Serf, expressions use RE2 syntax and match anywhere in the
 * value. An overly expensive expression matches no member either.
 *
 * @param nodeFiltersMatch whether the filters by name let this member answer
 * @param tagFilters the filters by tag
 */
record QueryFilters(boolean nodeFiltersMatch, List<SerfMessage.TagFilter> tagFilters) {

	/** A query with more filters matches no member. */
	private static final int MAX_FILTERS = 64;

	private static final QueryFilters MATCH_NONE = new QueryFilters(false, List.of());

	/**
	 * Encodes the filters of a query.
	 * @throws IllegalArgumentException if an expression is invalid or costly
	 */
	static List<byte[]> encode(QueryRequest request) {
		List<byte[]> filters = new ArrayList<>();
		if (!request.nodes().isEmpty()) {
			filters.add(SerfCodec.encodeFilter(new SerfMessage.NodeFilter(request.nodes())));
		}
		new TreeMap<>(request.tags()).forEach((tag, expression) -> {
			validateExpression(tag, expression);
			filters.add(SerfCodec.encodeFilter(new SerfMessage.TagFilter(tag, expression)));
		});
		if (filters.size() > MAX_FILTERS) {
			throw new IllegalArgumentException("A query may have at most " + MAX_FILTERS + " filters");
		}
		return filters;
	}

	/**
	 * Decodes the filters of a received query, and evaluates the name filters. Tag
	 * filters can be slow, so they are left to {@link #matchesTags}.
	 */
	static QueryFilters decode(List<byte[]> filters, String self) {
		if (filters.size() > MAX_FILTERS) {
			return MATCH_NONE;
		}
		List<SerfMessage.TagFilter> tags = new ArrayList<>();
		for (byte[] encoded : filters) {
			try {
				switch (SerfCodec.decodeFilter(encoded)) {
					case SerfMessage.TagFilter tag -> tags.add(tag);
					case SerfMessage.NodeFilter(var nodes) when nodes.contains(self) -> {
					}
					case SerfMessage.NodeFilter _, SerfMessage.UnknownFilter _ -> {
						return MATCH_NONE;
					}
				}
			}
			catch (WireException ex) {
				return MATCH_NONE;
			}
		}
		return new QueryFilters(true, tags);
	}

	/**
	 * Returns whether the tags of this member match. Must be called off the event loop.
	 */
	boolean matchesTags(Map<String, String> own) {
		return this.tagFilters.stream()
			.allMatch((filter) -> RegexCost.isCheap(filter.expr())
					&& containsMatch(filter.expr(), own.getOrDefault(filter.tag(), "")));
	}

	private static boolean containsMatch(String expression, String value) {
		try {
			return Pattern.compile(expression).matcher(value).find();
		}
		catch (RuntimeException | StackOverflowError ex) {
			// A peer chooses the expression, so a bug in RE2/J must not stop the member.
			return false;
		}
	}

	private static void validateExpression(String tag, String expression) {
		if (!RegexCost.isCheap(expression)) {
			throw new IllegalArgumentException("The expression for tag '" + SafeText.of(tag) + "' is too complex");
		}
		try {
			Pattern.compile(expression);
		}
		catch (PatternSyntaxException ex) {
			throw new IllegalArgumentException(
					"The expression for tag '" + SafeText.of(tag) + "' is invalid: " + SafeText.of(ex.getMessage()));
		}
	}

}
