package io.membership.repository;

import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.Addresses;
import io.membership.cluster.Cluster;
import io.membership.jobs.Owners;
import io.membership.jobs.autoconfigure.MembershipJobsAutoConfiguration;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.testing.DocumentExamples;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the example {@code Restarts} of the guide to scheduled jobs in a cluster. */
@Tag("checks")
class RestartRecipeTests {

	private final List<AnnotationConfigApplicationContext> members = new ArrayList<>();

	private final List<Object> restarted = new CopyOnWriteArrayList<>();

	@AfterEach
	void stop() {
		this.members.forEach(AnnotationConfigApplicationContext::close);
	}

	@Test
	void oneOfTheSurvivorsRestartsAFailedMember(@TempDir Path classes) throws Exception {
		DocumentExamples.compile(DocumentExamples.all()
			.stream()
			.filter((example) -> example.getName().endsWith("/Restarts.java"))
			.toList(), classes);
		try (URLClassLoader loader = new URLClassLoader(new URL[] { classes.toUri().toURL() },
				getClass().getClassLoader())) {
			Cluster first = start("a", "", loader);
			String seed = Addresses.format(first.memberlist().localMember().address());
			start("b", seed, loader);
			Cluster failing = start("c", seed, loader);
			await("three owners").until(() -> this.members.stream()
				.allMatch((member) -> member.getBean(Owners.class).owners("c", 3).size() == 3));

			failing.shutdown().join();
			awaitAtTheSurvivors(MemberFailedEvent.class);
			// events are sequential, so all listeners have handled the failure after this
			// one
			this.members.forEach((member) -> member.getBean(Application.class).events.clear());
			first.updateTags(Map.of("done", "true")).join();
			awaitAtTheSurvivors(MemberUpdatedEvent.class);

			assertThat(this.restarted).containsExactly("c");
		}
	}

	private void awaitAtTheSurvivors(Class<?> event) {
		await(event.getSimpleName()).until(() -> this.members.stream()
			.limit(2)
			.allMatch((member) -> member.getBean(Application.class).events.contains(event)));
	}

	private Cluster start(String name, String seed, ClassLoader loader) throws ClassNotFoundException {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		this.members.add(context);
		TestPropertyValues
			.of("membership.node-name=" + name, "membership.join=" + seed, "membership.bind-address=127.0.0.1",
					"membership.bind-port=0", "membership.tags.supervisor=true", "membership.quorum.size=2")
			.applyTo(context);
		context.getBeanFactory()
			.registerSingleton("platform",
					Proxy.newProxyInstance(loader, new Class<?>[] { loader.loadClass("Restarts$Platform") },
							(proxy, method, arguments) -> (method.getDeclaringClass() != Object.class)
									? this.restarted.add(arguments[0]) : method.invoke(this, arguments)));
		context.register(Application.class, loader.loadClass("Restarts"));
		context.refresh();
		return context.getBean(Cluster.class);
	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipJobsAutoConfiguration.class })
	static class Application {

		private final List<Class<?>> events = new CopyOnWriteArrayList<>();

		@EventListener
		void record(MemberEvent event) {
			this.events.add(event.getClass());
		}

	}

}
