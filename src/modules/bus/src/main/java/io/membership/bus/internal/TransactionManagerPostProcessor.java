package io.membership.bus.internal;

import java.util.ArrayList;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Registers a {@link ThreadSynchronization} at the beginning of each transaction, because
 * Spring offers no other way to recognize the {@code afterCommit} phase. With a
 * transaction manager that is not a bean, an event from that phase is sent when the phase
 * ends.
 */
public final class TransactionManagerPostProcessor implements BeanPostProcessor, AopInfrastructureBean {

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (bean instanceof AbstractPlatformTransactionManager manager) {
			// Copy the listeners, because the application's collection may be immutable
			// or shared.
			manager.setTransactionExecutionListeners(new ArrayList<>(manager.getTransactionExecutionListeners()));
			manager.addListener(new TransactionExecutionListener() {

				@Override
				public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
					if (failure == null && !transaction.isNested()) {
						ThreadSynchronization.begin();
					}
				}

			});
		}
		return bean;
	}

}
