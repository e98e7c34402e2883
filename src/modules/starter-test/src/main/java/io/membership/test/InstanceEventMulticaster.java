package io.membership.test;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.test.context.TestContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/**
 * Hides the test's transaction from the listeners of an instance. The test calls an
 * instance's bean on its own thread, so a remote event from that bean would otherwise
 * wait for the test's commit, and be lost in its rollback.
 */
final class InstanceEventMulticaster extends SimpleApplicationEventMulticaster {

	private static final String TRANSACTIONS = "org.springframework.transaction.support.TransactionSynchronizationManager";

	private static final ThreadLocal<@Nullable String> testTransactionName = new ThreadLocal<>();

	private final Class<?> transactions;

	private InstanceEventMulticaster(ConfigurableApplicationContext instance) {
		super(instance.getBeanFactory());
		this.transactions = ClassUtils.resolveClassName(TRANSACTIONS, instance.getClassLoader());
	}

	/** Keeps a multicaster that the application declares. */
	static void register(ConfigurableApplicationContext instance) {
		String name = AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME;
		instance.addBeanFactoryPostProcessor((beans) -> {
			if (ClassUtils.isPresent(TRANSACTIONS, instance.getClassLoader()) && !beans.containsLocalBean(name)) {
				beans.registerSingleton(name, new InstanceEventMulticaster(instance));
			}
		});
	}

	/** Spring names the transaction of a test after its method. */
	static void beginTest(TestContext test) {
		testTransactionName.set(ClassUtils.getQualifiedMethodName(test.getTestMethod(), test.getTestClass()));
	}

	static void endTest() {
		testTransactionName.remove();
	}

	@Override
	public void multicastEvent(ApplicationEvent event, @Nullable ResolvableType type) {
		String name = testTransactionName.get();
		if (name == null || !name.equals(call("getCurrentTransactionName"))
				|| !Boolean.TRUE.equals(call("isActualTransactionActive"))) {
			super.multicastEvent(event, type);
			return;
		}
		call("setActualTransactionActive", false);
		try {
			super.multicastEvent(event, type);
		}
		finally {
			call("setActualTransactionActive", true);
		}
	}

	private @Nullable Object call(String method, Object... arguments) {
		return ReflectionTestUtils.invokeMethod(this.transactions, method, arguments);
	}

}
