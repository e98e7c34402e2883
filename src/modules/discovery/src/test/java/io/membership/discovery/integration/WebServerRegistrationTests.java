package io.membership.discovery.integration;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.catalog.LocalService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.cluster.Cluster;
import io.membership.discovery.OnServiceChange;
import io.membership.discovery.ServiceEvent;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.testing.JsonApi;
import io.membership.testing.Ports;
import io.membership.testing.TestApplications;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.mock.web.SpringBootMockServletContext;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.context.servlet.AnnotationConfigServletWebApplicationContext;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.TestApplications.httpPort;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications whose web server becomes known late, elsewhere, or never. */
@ExtendWith(OutputCaptureExtension.class)
class WebServerRegistrationTests {

	private static final String[] PROPERTIES = { "spring.application.name=orders", "server.port=0",
			"server.address=127.0.0.1", "membership.bind-address=127.0.0.1", "membership.bind-port=0",
			"membership.profile=local", "membership.node-name=node", "spring.main.banner-mode=off",
			"spring.jmx.enabled=false" };

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class).withProperties(PROPERTIES);

	@Test
	@Tag("ci")
	void aPortThatIsReportedAfterStartupIsRegistered() {
		ConfigurableApplicationContext context = this.applications.withWebServer().withSources(LateEvents.class).run();
		assertThat(services(context)).isEmpty();
		context.getBean(LateEvents.class).deliver();
		await("the registration").until(() -> services(context).size() == 1);
		assertThat(services(context).get(0).service().port()).isEqualTo(httpPort(context));
	}

	@Test
	@Tag("slow")
	void theDeregisterDelayFollowsASlowLeave() {
		ConfigurableApplicationContext silent = this.applications.run();
		ConfigurableApplicationContext context = this.applications.withWebServer()
			.start("leaving", "spring.application.name=stock", "membership.profile=lan",
					"membership.probe.interval=10m", "membership.probe.exit-watch=false",
					"membership.services.registration.deregister-delay=900ms");
		await("the join").until(() -> context.getBean(Cluster.class).allMembers().size() == 2);
		// A registration that is undone within one batch leaves nothing to acknowledge.
		await("the registration").until(() -> !silent.getBean(ServiceCatalog.class).instances("stock").isEmpty());
		silent.getBean(Cluster.class).shutdown().join();
		long start = System.nanoTime();
		context.close();
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(1850));
	}

	@Tag("ci")
	@Test
	void theWebServerOfAChildContextIsRegisteredWhileItRuns() {
		ConfigurableApplicationContext parent = this.applications.run();
		assertThat(services(parent)).isEmpty();
		for (int i = 0; i < 2; i++) {
			ConfigurableApplicationContext child = this.applications.withWebServer()
				.withSources(Handlers.class)
				.withParent(parent)
				.run();
			eventually(() -> assertThat(services(parent)).singleElement()
				.satisfies((service) -> assertThat(service.service().port()).isEqualTo(httpPort(child))));
			parent.getBean(Cluster.class).publish("deployed", new byte[0], false).join();
			await("the event in the child").until(() -> child.getBean(Handlers.class).heard.size() == 1);
			child.close();
			eventually(() -> assertThat(services(parent)).isEmpty());
			assertThat(parent.getBean(Cluster.class).allMembers()).extracting(ClusterMember::status)
				.containsExactly(MemberStatus.ALIVE);
		}
	}

	@Test
	@Tag("ci")
	void aChildContextReceivesMemberAndServiceEventsWhileItRuns() {
		ConfigurableApplicationContext parent = this.applications.withSources(ServiceHandlers.class).run();
		ServiceHandlers outer = parent.getBean(ServiceHandlers.class);
		for (int i = 1; i <= 2; i++) {
			ConfigurableApplicationContext child = this.applications.withSources(ServiceHandlers.class)
				.withParent(parent)
				.run();
			ServiceHandlers inner = child.getBean(ServiceHandlers.class);
			parent.getBean(LocalServices.class)
				.register(ServiceRegistration
					.of(new ServiceDefinition("stock-" + i, "stock", "", 4711, List.of(), Map.of())))
				.join();
			parent.getBean(Cluster.class).updateTags(Map.of("round", Integer.toString(i))).join();
			String round = "round " + i;
			await("the events in the child").until(() -> inner.heard.contains(round) && inner.heard.contains("stock"));
			child.close();
			assertThat(inner.heard).containsExactlyInAnyOrder("stock", round);
			assertThat(outer.heard).contains("stock", round).doesNotHaveDuplicates();
			outer.heard.clear();
		}
	}

	@Test
	@Tag("ci")
	void anApplicationInAServletContainerIsAdvisedToSetItsPort(@TempDir Path folder, CapturedOutput output)
			throws Exception {
		inContainer(folder, Ports.reserve(), new Deployment(),
				() -> assertThat(output).contains("Set membership.services.registration.port to that port"));
	}

	@Tag("ci")
	@Test
	void anApplicationInAServletContainerIsRegisteredWithTheGivenPortUntilTheContainerStops(@TempDir Path folder,
			CapturedOutput output) throws Exception {
		ConfigurableApplicationContext other = this.applications.run();
		ServiceCatalog catalog = other.getBean(ServiceCatalog.class);
		Cluster cluster = other.getBean(Cluster.class);
		int port = Ports.reserve();
		Deployment application = new Deployment("membership.node-name=war",
				"membership.join=127.0.0.1:" + cluster.allMembers().get(0).address().getPort(),
				"membership.services.registration.port=" + port);
		inContainer(folder, port, application, () -> {
			eventually(() -> assertThat(catalog.passing("orders")).singleElement()
				.satisfies((instance) -> assertThat(instance.service().port()).isEqualTo(port)));
			assertThat(new JsonApi("http://127.0.0.1:" + port).get("actuator/health").get("status").asString())
				.isEqualTo("UP");
		});
		eventually(() -> assertThat(catalog.instances("orders")).isEmpty());
		eventually(() -> assertThat(cluster.allMembers()).extracting(ClusterMember::status)
			.containsExactlyInAnyOrder(MemberStatus.ALIVE, MemberStatus.LEFT));
		assertThat(output).doesNotContain("servlet container");
	}

	@Test
	@Tag("ci")
	void aTestWithAMockContainerIsNotAdvisedToSetItsPort(CapturedOutput output) {
		AnnotationConfigServletWebApplicationContext context = new AnnotationConfigServletWebApplicationContext();
		context.setServletContext(new SpringBootMockServletContext(""));
		TestPropertyValues.of(PROPERTIES).applyTo(context);
		context.register(Application.class);
		try (context) {
			context.refresh();
			assertThat(context.getBean(Cluster.class).allMembers()).hasSize(1);
			assertThat(output).doesNotContain("servlet container");
		}
	}

	/** Runs a check while a servlet container, started by hand, runs an application. */
	private static void inContainer(Path folder, int port, SpringBootServletInitializer application, Runnable check)
			throws Exception {
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir(folder.toString());
		tomcat.setPort(port);
		tomcat.getConnector().setProperty("address", "127.0.0.1");
		tomcat.addContext("", folder.toString())
			.addServletContainerInitializer((classes, servlets) -> application.onStartup(servlets), Set.of());
		tomcat.start();
		try {
			check.run();
		}
		finally {
			tomcat.stop();
			tomcat.destroy();
		}
	}

	private static List<LocalService> services(ConfigurableApplicationContext context) {
		return List.copyOf(context.getBean(LocalServices.class).services());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	static class Handlers {

		private final Queue<String> heard = new ConcurrentLinkedQueue<>();

		@OnUserEvent("deployed")
		void deployed() {
			this.heard.add("deployed");
		}

	}

	static class ServiceHandlers {

		private final Queue<String> heard = new ConcurrentLinkedQueue<>();

		@OnServiceChange("stock")
		void changed(ServiceEvent event) {
			this.heard.add(event.getServiceName());
		}

		@EventListener
		void updated(MemberUpdatedEvent event) {
			this.heard.add("round " + event.getMember().tags().get("round"));
		}

	}

	/** Holds all events back that are published asynchronously. */
	static class LateEvents implements Executor {

		private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();

		private volatile boolean open;

		@Bean
		SimpleApplicationEventMulticaster applicationEventMulticaster() {
			SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
			multicaster.setTaskExecutor(this);
			return multicaster;
		}

		@Override
		public void execute(Runnable event) {
			if (this.open) {
				event.run();
			}
			else {
				this.events.add(event);
			}
		}

		void deliver() {
			this.open = true;
			this.events.forEach(Runnable::run);
		}

	}

	static class Deployment extends SpringBootServletInitializer {

		private final String[] properties;

		Deployment(String... properties) {
			this.properties = properties;
		}

		@Override
		protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
			return builder.sources(Application.class).properties(PROPERTIES).properties(this.properties);
		}

	}

}
