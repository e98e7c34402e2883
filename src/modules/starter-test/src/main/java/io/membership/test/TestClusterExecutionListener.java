package io.membership.test;

import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Resets the cluster and clears the recorded events before each test method.
 */
final class TestClusterExecutionListener implements TestExecutionListener {

	@Override
	public void beforeTestMethod(TestContext test) {
		if (test.hasApplicationContext()) {
			test.getApplicationContext().getBeanProvider(TestCluster.class).ifAvailable(TestCluster::reset);
		}
	}

}
