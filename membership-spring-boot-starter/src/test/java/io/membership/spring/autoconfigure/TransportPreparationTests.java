package io.membership.spring.autoconfigure;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.internal.netty.NettyTransportFactory;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class TransportPreparationTests {

	private final List<Thread> threads = new CopyOnWriteArrayList<>();

	private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

	private final TransportPreparation preparation = new TransportPreparation(
			() -> this.threads.add(Thread.currentThread()));

	@Test
	void theWorkRunsOnAThreadThatHasEndedAfterTheWait() {
		assumeTrue(Runtime.getRuntime().availableProcessors() > 1);
		this.beans.registerBeanDefinition("membershipTransportFactory", new RootBeanDefinition(Object.class));
		this.preparation.postProcessBeanFactory(this.beans);
		this.preparation.await();
		assertThat(this.threads).singleElement().matches((thread) -> !thread.isAlive());
	}

	@Test
	void anApplicationWithACustomTransportPreparesNothing() {
		this.preparation.postProcessBeanFactory(this.beans);
		this.preparation.destroy();
		assertThat(this.threads).isEmpty();
	}

	@Test
	void nettyCanBePreparedRepeatedly() {
		NettyTransportFactory.preloadClasses();
		assertThatNoException().isThrownBy(NettyTransportFactory::preloadClasses);
	}

}
