package io.membership.leadership.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports a class or method that cannot be annotated, and the remedy. */
final class InvalidLeaderElectedFailureAnalyzer extends AbstractFailureAnalyzer<InvalidLeaderElectedException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InvalidLeaderElectedException cause) {
		return new FailureAnalysis(cause.getMessage(), cause.action(), cause);
	}

}
