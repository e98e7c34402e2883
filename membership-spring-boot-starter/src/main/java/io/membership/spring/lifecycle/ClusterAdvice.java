package io.membership.spring.lifecycle;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.Internal;
import io.membership.spring.Clusters;

/** Adapts the advice of a failure analysis to the cluster that has failed. */
@Internal
public final class ClusterAdvice {

	private static final Pattern PREFIX = Pattern.compile("(?<![\\w.])membership\\.(?!clusters\\b)(?=[a-z])");

	private ClusterAdvice() {
	}

	/**
	 * Replaces the primary cluster's properties in a text, which would not affect an
	 * additional cluster.
	 * @param cluster name of the cluster within the application
	 * @param text a text that names properties of the primary cluster
	 * @return the text with the properties of the given cluster
	 */
	public static String of(String cluster, String text) {
		return cluster.equals(Clusters.PRIMARY) ? text
				: PREFIX.matcher(text).replaceAll(Matcher.quoteReplacement("membership.clusters." + cluster + "."));
	}

}
