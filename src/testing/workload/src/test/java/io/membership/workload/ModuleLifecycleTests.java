package io.membership.workload;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.bus.RemoteEvent;
import io.membership.catalog.CatalogService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.discovery.OnServiceChange;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.MemberEvent;
import io.membership.testing.Eventually;
import io.membership.testing.Ports;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Takes an application with all modules through the states of its context. */
@RequiresProgram("cat")
class ModuleLifecycleTests {

	private final int seedPort = Ports.reserve();

	@TempDir
	private Path folder;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.join=127.0.0.1:" + this.seedPort);

	@Test
	@Verifies("member-events-startup")
	void everyKindOfListenerGetsWhatIsSentWhileTheStartupWaitsForMembers() {
		ConfigurableApplicationContext seed = this.applications.startAlone("seed",
				"membership.bind-port=" + this.seedPort);
		ClusterTemplate cluster = seed.getBean(ClusterTemplate.class);
		Path joins = this.folder.resolve("joins");
		CompletableFuture<ConfigurableApplicationContext> starting = CompletableFuture
			.supplyAsync(() -> this.applications.startAlone("newcomer", "membership.wait-for-join=2m",
					"membership.start.min-members=3", "membership.event-handler.shell=true",
					"membership.event-handlers=member-join=cat >> " + joins));
		eventually(() -> assertThat(received(seed)).contains("MemberJoinedEvent newcomer"));
		send(seed, "early");
		CompletableFuture<String> answer = cluster.ask("newcomer", "echo")
			.payload("early")
			.timeout(Eventually.TIMEOUT)
			.answerAsync(String.class);
		assertThat(starting).isNotDone();
		this.applications.startAlone("third");
		assertThatEverythingArrives(starting.join(), "early");
		assertThat(answer.join()).isEqualTo("early");
		assertThat(received(starting.join())).contains("MemberJoinedEvent seed");
		eventually(() -> assertThat(joins).content().contains("newcomer\t", "seed\t", "third\t"));
	}

	@Test
	void aPausedContextStaysAMemberAndAStoppedOneCanStartAgain() {
		ConfigurableApplicationContext seed = this.applications.startAlone("seed",
				"membership.bind-port=" + this.seedPort);
		ConfigurableApplicationContext other = this.applications.startAlone("other",
				"membership.event-handlers=query:script=cat");
		eventually(() -> assertThat(received(seed)).contains("MemberJoinedEvent other"));
		other.pause();
		send(seed, "paused");
		assertThatEverythingArrives(other, "paused");
		other.restart();
		send(other, "resumed");
		assertThatEverythingArrives(seed, "resumed");
		assertThat(received(seed)).doesNotContain("MemberLeftEvent other", "MemberFailedEvent other");
		other.stop();
		other.start();
		eventually(() -> assertThat(received(seed)).containsSubsequence("MemberLeftEvent other",
				"MemberJoinedEvent other"));
		send(seed, "restarted");
		assertThatEverythingArrives(other, "restarted");
		assertThat(seed.getBean(ClusterTemplate.class)
			.ask("other", "script")
			.payload("text")
			.timeout(Eventually.TIMEOUT)
			.answer(String.class)).isEqualTo("text\n");
	}

	private static void send(ConfigurableApplicationContext sender, String id) {
		sender.publishEvent(new Note(id));
		sender.getBean(ClusterTemplate.class).publish("note", id).join();
		sender.getBean(LocalServices.class)
			.register(ServiceRegistration.of(ServiceDefinition.of("stock", 80).withId(id)))
			.join();
	}

	private static void assertThatEverythingArrives(ConfigurableApplicationContext receiver, String id) {
		eventually(() -> assertThat(received(receiver)).containsOnlyOnce("remote event " + id, "user event " + id)
			.contains("service " + id));
	}

	private static List<String> received(ConfigurableApplicationContext context) {
		return context.getBean(Application.class).received;
	}

	@RemoteEvent
	record Note(String id) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		private final List<String> received = new CopyOnWriteArrayList<>();

		@EventListener
		void onMember(MemberEvent event) {
			this.received.add(event.getClass().getSimpleName() + " " + event.getMember().name());
		}

		@EventListener
		void onRemoteEvent(Note note) {
			this.received.add("remote event " + note.id());
		}

		@OnUserEvent("note")
		void onUserEvent(String id) {
			this.received.add("user event " + id);
		}

		@OnServiceChange("stock")
		void onService(CatalogService service) {
			service.instances().forEach((instance) -> this.received.add("service " + instance.service().id()));
		}

		@OnQuery("echo")
		String echo(String text) {
			return text;
		}

	}

}
