package io.membership.workload;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.ClusterMember;
import io.membership.bus.RemoteEvent;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.discovery.ServiceRegisteredEvent;
import io.membership.jobs.Owners;
import io.membership.jobs.event.OwnersChangedEvent;
import io.membership.testing.Drain;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Checks the rows of the optional modules in the table of what works during a drain. */
@Tag("ci")
class DrainingModulesTests {

	@RegisterExtension
	private static final TestApplications applications = TestApplications.of(Application.class, Drain.class)
		.withWebServer()
		.withProperties("membership.remote-events.caches=prices", "spring.application.name=shop",
				"membership.suspicion.multiplier=100");

	private static Application draining;

	private static Application peer;

	private static Drain drain;

	@BeforeAll
	static void beginDrain() {
		draining = applications.start("draining").getBean(Application.class);
		peer = applications.start("peer").getBean(Application.class);
		for (Application application : List.of(draining, peer)) {
			eventually(() -> assertThat(application.bean(ServiceCatalog.class).instances("shop")).hasSize(2));
			eventually(() -> assertThat(application.oldest()).isEqualTo("draining"));
		}
		drain = Drain.begin(draining.context);
	}

	@AfterAll
	static void finishDrain() {
		drain.finish();
	}

	@Test
	void remoteEventsWorkInBothDirections() {
		peer.context.publishEvent(new Note("event of the peer"));
		draining.context.publishEvent(new Note("event of the draining member"));
		eventually(() -> assertThat(draining.received).containsOnlyOnce("event of the peer"));
		eventually(() -> assertThat(peer.received).containsOnlyOnce("event of the draining member"));
	}

	@Test
	void cacheEvictionsWorkInBothDirections() {
		assertThatAnEvictionArrives(peer, draining, "apples");
		assertThatAnEvictionArrives(draining, peer, "pears");
	}

	private static void assertThatAnEvictionArrives(Application sender, Application receiver, String key) {
		receiver.prices().get(key, () -> 1);
		sender.prices().evict(key);
		eventually(() -> assertThat(receiver.prices().get(key)).isNull());
	}

	@Test
	void stateChannelsWorkInBothDirections() {
		peer.channel.broadcast("change of the peer".getBytes(StandardCharsets.UTF_8));
		draining.channel.broadcast("change of the draining member".getBytes(StandardCharsets.UTF_8));
		eventually(() -> assertThat(draining.received).contains("change of the peer"));
		eventually(() -> assertThat(peer.received).contains("change of the draining member"));
	}

	@Test
	void theDrainingMemberIsDeregisteredAndStillFollowsTheCatalog() {
		eventually(() -> assertThat(peer.bean(ServiceCatalog.class).instances("shop")).hasSize(1));
		peer.bean(LocalServices.class).register(ServiceRegistration.of(ServiceDefinition.of("stock", 80))).join();
		eventually(() -> assertThat(draining.received).contains("service stock"));
		assertThat(draining.bean(ServiceCatalog.class).instances("stock")).hasSize(1);
	}

	@Test
	void bothMembersAgreeOnTheNewOwnersButOnlyThePeerGetsAnEvent() {
		for (Application application : List.of(draining, peer)) {
			eventually(() -> assertThat(application.oldest()).isEqualTo("peer"));
			assertThat(application.bean(Owners.class).owners("key", 2)).extracting(ClusterMember::name)
				.containsExactly("peer");
		}
		eventually(() -> assertThat(peer.received).contains("candidates [peer]"));
		assertThat(draining.received).doesNotContain("candidates [peer]");
	}

	@RemoteEvent
	record Note(String text) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Application implements ReplicatedState {

		private final List<String> received = new CopyOnWriteArrayList<>();

		private final ConfigurableApplicationContext context;

		private volatile StateChannel channel;

		Application(ConfigurableApplicationContext context) {
			this.context = context;
		}

		<T> T bean(Class<T> type) {
			return this.context.getBean(type);
		}

		Cache prices() {
			return bean(CacheManager.class).getCache("prices");
		}

		String oldest() {
			return bean(Owners.class).oldest().map(ClusterMember::name).orElse("none");
		}

		@EventListener(ApplicationStartedEvent.class)
		void openChannel() {
			this.channel = Channels.of(bean(Cluster.class)).open(StateChannelConfig.of("notes"), this);
			this.channel.catchUp(Eventually.TIMEOUT).join();
		}

		@Override
		public void merge(byte[] change) {
			this.received.add(new String(change, StandardCharsets.UTF_8));
		}

		@Override
		public byte[] snapshot() {
			return new byte[0];
		}

		@EventListener
		void onRemoteEvent(Note note) {
			this.received.add(note.text());
		}

		@EventListener
		void onService(ServiceRegisteredEvent event) {
			this.received.add("service " + event.getServiceName());
		}

		@EventListener
		void onOwners(OwnersChangedEvent event) {
			this.received.add("candidates " + event.getCandidates().stream().map(ClusterMember::name).toList());
		}

	}

}
