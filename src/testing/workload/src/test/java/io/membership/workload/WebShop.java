package io.membership.workload;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import io.membership.bus.RemoteEvent;
import io.membership.catalog.CatalogService;
import io.membership.discovery.OnServiceChange;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.event.MemberJoinedEvent;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.PriorityOrdered;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import static io.membership.workload.ShopApplication.print;

/**
 * Adds the remaining modules to a {@link ShopApplication}, together with Spring Security,
 * transactions, and load-balanced calls.
 */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement
@Import({ WebShop.Orders.class, WebShop.Traffic.class })
class WebShop {

	static final String CONTEXT_PATH = "/store";

	@Bean
	SecurityFilterChain security(HttpSecurity http) {
		return http.csrf(CsrfConfigurer::spa).build();
	}

	@Bean
	PlatformTransactionManager transactionManager() {
		return new DataSourceTransactionManager(
				new DriverManagerDataSource("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE"));
	}

	@Bean
	@LoadBalanced
	RestClient.Builder client() {
		JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory();
		requests.setReadTimeout(Duration.ofMinutes(1));
		return RestClient.builder()
			.requestFactory(requests)
			.defaultCookie("XSRF-TOKEN", "token")
			.defaultHeader("X-XSRF-TOKEN", "token");
	}

	@RemoteEvent
	record Paid(String sender, String id, boolean committed) {
	}

	@RestController
	static class Orders {

		@Value("${membership.node-name}")
		private String name;

		@PostMapping("/orders")
		String order(@RequestBody String id) {
			print(this.name.equals("production") ? "PROBLEM a call has reached" : "RAN request", this.name, id);
			return id;
		}

	}

	@Profile("!production")
	static class Traffic implements ApplicationListener<ContextClosedEvent>, PriorityOrdered {

		private volatile boolean ready;

		@Autowired
		private ClusterTemplate cluster;

		@Autowired
		private ApplicationEventPublisher events;

		@Autowired
		private PlatformTransactionManager transactions;

		@Autowired
		private RestClient.Builder client;

		@Autowired
		private LoadBalancerClient loadBalancer;

		@Autowired
		private Newcomer newcomer;

		@Value("${membership.node-name}")
		private String name;

		/** Until it has a passing instance, the first member has nobody to call. */
		@OnServiceChange("shop")
		void onShop(CatalogService shop) {
			this.ready |= shop.passing().stream().anyMatch((instance) -> instance.member().equals(this.name));
		}

		/** Neither has the last one after its deregistration. */
		@Override
		public synchronized void onApplicationEvent(ContextClosedEvent event) {
			this.client = null;
		}

		/** Only a listener with priority runs before the deregistration. */
		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Scheduled(fixedDelay = 200)
		synchronized void callServices() {
			if (!this.ready || this.client == null || this.newcomer.isCreatingBeans()) {
				return;
			}
			String id = newId();
			String answer = this.client.build()
				.post()
				.uri("http://shop" + CONTEXT_PATH + "/orders")
				.body(id)
				.retrieve()
				.body(String.class);
			if (!id.equals(answer)) {
				print("PROBLEM wrong response", answer, "to", id);
			}
			if (this.loadBalancer.choose("billing") != null) {
				print("PROBLEM the selector has not excluded the instance of the second registry");
			}
			if (this.loadBalancer.choose("mail") == null) {
				print("PROBLEM the matching instance of the second registry is missing");
			}
		}

		@Scheduled(fixedDelay = 200)
		void pay() {
			if (this.newcomer.isCreatingBeans()) {
				return;
			}
			TransactionTemplate template = new TransactionTemplate(this.transactions);
			template.executeWithoutResult((status) -> {
				this.events.publishEvent(new Paid(this.name, newId(), false));
				status.setRollbackOnly();
			});
			String id = newId();
			this.cluster.members(Map.of("ready", "true")).forEach((member) -> print("EXPECT paid", member.name(), id));
			template.executeWithoutResult((status) -> this.events.publishEvent(new Paid(this.name, id, true)));
		}

		/** Hands state to a newcomer, whose application is still starting. */
		@EventListener
		void welcome(MemberJoinedEvent event) {
			if (!event.getMember().name().equals("production")) {
				String id = newId();
				print("EXPECT paid", event.getMember().name(), id);
				this.events.publishEvent(new Paid(this.name, id, true));
			}
		}

		@EventListener
		void onPaid(Paid event) {
			if (event.committed()) {
				print("RAN paid", this.name, event.id());
			}
			else if (!event.sender().equals(this.name)) {
				print("PROBLEM an event was sent despite a rollback");
			}
		}

		private String newId() {
			return this.name + "/" + UUID.randomUUID();
		}

	}

}
