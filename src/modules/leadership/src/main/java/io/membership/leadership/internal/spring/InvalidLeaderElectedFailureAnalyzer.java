package io.membership.leadership.internal.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes failures caused by an invalid use of the annotation. */
final class InvalidLeaderElectedFailureAnalyzer extends AbstractFailureAnalyzer<InvalidLeaderElectedException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InvalidLeaderElectedException cause) {
		return new FailureAnalysis(cause.getMessage(), cause.action(), cause);
	}

}
