package io.membership.spring.internal.diagnostics;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Analyzes failures caused by an application aspect that also matches one of the
 * starter's classes, which are final and cannot be subclassed for a proxy.
 */
final class FinalBeanFailureAnalyzer extends AbstractFailureAnalyzer<AopConfigException> {

	private static final Pattern MEMBERSHIP_CLASS_PATTERN = Pattern.compile("class (io\\.membership\\.[\\w.$]+)");

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, AopConfigException cause) {
		Matcher type = MEMBERSHIP_CLASS_PATTERN.matcher(String.valueOf(cause.getMessage()));
		if (!type.find()) {
			return null;
		}
		return new FailureAnalysis("An aspect applies to " + type.group(1) + ", which is final and cannot be advised.",
				"Limit the pointcut of the aspect to your own classes, for example by && within(com.example..*).",
				cause);
	}

}
