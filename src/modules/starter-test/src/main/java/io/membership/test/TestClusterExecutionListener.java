package io.membership.test;

import java.util.concurrent.locks.Lock;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.bean.override.mockito.MockitoResetTestExecutionListener;
import org.springframework.test.context.transaction.TransactionalTestExecutionListener;

/**
 * Resets the cluster and clears the recorded events before each test method. Resets the
 * mocks of the instances when Spring resets those of the application. Concurrent tests
 * that share a cluster take turns, because each can stop its members.
 */
final class TestClusterExecutionListener implements TestExecutionListener, Ordered {

	private static final String HELD_LOCK = TestClusterExecutionListener.class.getName() + ".lock";

	private final MockitoResetTestExecutionListener mocks = new MockitoResetTestExecutionListener();

	/** Instances start before the test's transaction, whose locks could block them. */
	@Override
	public int getOrder() {
		return TransactionalTestExecutionListener.ORDER - 100;
	}

	@Override
	public void beforeTestMethod(TestContext test) {
		TestCluster cluster = clusterOf(test);
		if (cluster != null) {
			cluster.turn().lock();
			test.setAttribute(HELD_LOCK, cluster.turn());
			InstanceEventMulticaster.beginTest(test);
			cluster.reset();
			cluster.instanceContexts().forEach((context) -> this.mocks.beforeTestMethod(withContext(test, context)));
		}
	}

	@Override
	public void afterTestMethod(TestContext test) {
		if (test.removeAttribute(HELD_LOCK) instanceof Lock turn) {
			try {
				TestCluster cluster = clusterOf(test);
				if (cluster != null) {
					cluster.instanceContexts()
						.forEach((context) -> this.mocks.afterTestMethod(withContext(test, context)));
				}
			}
			finally {
				InstanceEventMulticaster.endTest();
				turn.unlock();
			}
		}
	}

	private static @Nullable TestCluster clusterOf(TestContext test) {
		return test.hasApplicationContext()
				? test.getApplicationContext().getBeanProvider(TestCluster.class).getIfAvailable() : null;
	}

	private static TestContext withContext(TestContext test, ApplicationContext context) {
		ProxyFactory proxy = new ProxyFactory(test);
		proxy.addAdvice((MethodInterceptor) (call) -> call.getMethod().getName().equals("getApplicationContext")
				? context : call.proceed());
		return (TestContext) proxy.getProxy();
	}

}
