package io.membership.test;

import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Resets the cluster and clears the recorded events before each test method.
 */
final class TestClusterExecutionListener implements TestExecutionListener {

	@Override
	public void beforeTestMethod(TestContext test) {
		if (test.hasApplicationContext()) {
			ApplicationContext context = test.getApplicationContext();
			context.getBeanProvider(TestCluster.class).ifAvailable((cluster) -> {
				cluster.reset();
				context.getBean(ClusterEvents.class).clear();
			});
		}
	}

}
