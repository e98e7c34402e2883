package io.membership.spring.internal.diagnostics;

import io.membership.spring.internal.lifecycle.MembershipJoinException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes a startup failure caused by not reaching other members. */
final class MembershipJoinFailureAnalyzer extends AbstractFailureAnalyzer<MembershipJoinException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, MembershipJoinException cause) {
		return new FailureAnalysis(String.valueOf(cause.getMessage()), cause.action(), cause);
	}

}
