package io.membership.test;

import java.util.List;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.bean.override.mockito.MockitoResetTestExecutionListener;

/**
 * Resets the cluster and clears the recorded events before each test method. Resets the
 * mocks of the instances when Spring resets those of the application.
 */
final class TestClusterExecutionListener implements TestExecutionListener {

	private final MockitoResetTestExecutionListener mocks = new MockitoResetTestExecutionListener();

	@Override
	public void beforeTestMethod(TestContext test) {
		if (test.hasApplicationContext()) {
			test.getApplicationContext().getBeanProvider(TestCluster.class).ifAvailable(TestCluster::reset);
		}
		instancesOf(test).forEach(this.mocks::beforeTestMethod);
	}

	@Override
	public void afterTestMethod(TestContext test) {
		instancesOf(test).forEach(this.mocks::afterTestMethod);
	}

	private static List<TestContext> instancesOf(TestContext test) {
		TestCluster cluster = test.hasApplicationContext()
				? test.getApplicationContext().getBeanProvider(TestCluster.class).getIfAvailable() : null;
		return (cluster != null)
				? cluster.instanceContexts().stream().map((context) -> withContext(test, context)).toList() : List.of();
	}

	private static TestContext withContext(TestContext test, ApplicationContext context) {
		ProxyFactory proxy = new ProxyFactory(test);
		proxy.addAdvice((MethodInterceptor) (call) -> call.getMethod().getName().equals("getApplicationContext")
				? context : call.proceed());
		return (TestContext) proxy.getProxy();
	}

}
