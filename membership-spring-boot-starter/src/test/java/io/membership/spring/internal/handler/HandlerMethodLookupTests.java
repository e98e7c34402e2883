package io.membership.spring.internal.handler;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.List;

import ch.qos.logback.classic.Level;
import io.membership.spring.OnUserEvent;
import io.membership.spring.internal.spi.HandlerMethods;
import io.membership.testing.OptionalDependencyUser;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

import static org.assertj.core.api.Assertions.assertThat;

class HandlerMethodLookupTests {

	@ParameterizedTest
	@ValueSource(classes = { Declaring.class, Overriding.class, Implementing.class, Composing.class })
	void anAnnotationIsFoundAnywhereInTheHierarchy(Class<?> type) {
		assertThat(findIn(type)).extracting(Method::getName).containsExactly("handle");
	}

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, String.class, int[].class })
	void otherTypesAreLeftOut(Class<?> type) {
		assertThat(findIn(type)).isEmpty();
	}

	@Test
	void aClassThatNamesAMissingClassIsSkippedAndLogged() {
		try (RecordedLog log = new RecordedLog(HandlerMethods.class.getName(), Level.DEBUG)) {
			assertThat(findIn(OptionalDependencyUser.withoutDependency())).isEmpty();
			assertThat(log.messagesAt(Level.DEBUG)).singleElement().asString().contains("OptionalDependencyUser");
		}
	}

	private static List<Method> findIn(Class<?> type) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("bean", new RootBeanDefinition(type));
		return new HandlerMethods(beans, List.of(OnUserEvent.class)).findAnnotatedMethods();
	}

	@OnUserEvent("deploy")
	@Retention(RetentionPolicy.RUNTIME)
	@interface OnDeploy {

	}

	interface Handler {

		@OnUserEvent("deploy")
		void handle();

	}

	interface SpecialHandler extends Handler {

	}

	static class Plain {

		void handle() {
		}

	}

	static class Declaring {

		@OnUserEvent("deploy")
		void handle() {
		}

	}

	static class Overriding extends Declaring {

		@Override
		void handle() {
		}

	}

	static class Implementing implements SpecialHandler {

		@Override
		public void handle() {
		}

	}

	static class Composing {

		@OnDeploy
		void handle() {
		}

	}

}
