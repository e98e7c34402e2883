package io.membership.discovery.integration;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.jayway.jsonpath.JsonPath;
import io.membership.catalog.CatalogService;
import io.membership.catalog.ServiceCatalog;
import io.membership.discovery.OnServiceChange;
import io.membership.discovery.ServiceDeregisteredEvent;
import io.membership.discovery.ServiceEvent;
import io.membership.discovery.ServiceHealthChangedEvent;
import io.membership.discovery.ServiceRegisteredEvent;
import io.membership.discovery.internal.cloud.MembershipInstanceListSupplier;
import io.membership.discovery.internal.properties.MembershipServicesProperties;
import io.membership.testing.JsonApi;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.util.RawValue;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.TestApplications.httpPort;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Applications with real web servers that find each other over real sockets. */
class ServiceDiscoveryTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withWebServer()
		.withProperties("membership.profile=local", "management.endpoints.web.exposure.include=*",
				"spring.jmx.enabled=false");

	@Test
	@Tag("ci")
	void anApplicationFindsCallsAndLosesAnotherByItsName() {
		ConfigurableApplicationContext shop = start("shop");
		ConfigurableApplicationContext stock = start("stock", "management.server.port=0",
				"management.server.address=127.0.0.1", "membership.services.registration.tags=blue");
		awaitCallable(shop, "stock", 1);

		assertThat(call(shop)).isEqualTo("stock " + httpPort(stock));
		ServiceInstance instance = shop.getBean(DiscoveryClient.class).getInstances("stock").get(0);
		assertThat(instance.getPort()).isEqualTo(httpPort(stock));
		assertThat(instance.getMetadata()).containsEntry("tags", "blue").containsKey("management.port");
		int managementPort = Integer.parseInt(instance.getMetadata().get("management.port"));
		assertThat(managementPort).isNotEqualTo(httpPort(stock));
		assertThat(get(managementPort, "actuator/health/liveness").statusCode()).isEqualTo(200);
		assertThat(instance.getInstanceId()).isEqualTo(stock.getBean(Registration.class).getInstanceId());

		AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);
		awaitCallable(shop, "stock", 0);
		assertThat(shop.getBean(ServiceCatalog.class).instances("stock")).hasSize(1);
		AvailabilityChangeEvent.publish(stock, ReadinessState.ACCEPTING_TRAFFIC);
		awaitCallable(shop, "stock", 1);

		stock.close();
		assertThat(shop.getBean(ServiceCatalog.class).instances("stock")).isEmpty();
		Application heard = shop.getBean(Application.class);
		await("the last change of stock").until(() -> heard.stocks.contains("stock [] after ServiceDeregisteredEvent"));
		assertThat(heard.stocks).allMatch((change) -> change.startsWith("stock ["));
		await("the event").until(() -> heard.of(ServiceDeregisteredEvent.class).size() == 1);
		assertThat(heard.of(ServiceRegisteredEvent.class)).extracting(ServiceEvent::getServiceName)
			.containsExactlyInAnyOrder("shop", "stock");
		assertThat(heard.of(ServiceHealthChangedEvent.class)).extracting(ServiceEvent::getServiceName)
			.contains("stock");
		eventually(() -> assertThat(heard.of(HeartbeatEvent.class)).extracting(HeartbeatEvent::getValue)
			.doesNotHaveDuplicates()
			.endsWith((long) heard.of(ServiceEvent.class).size()));
		assertThat(heard.of(InstancePreRegisteredEvent.class)).hasSize(1);
		assertThat(heard.of(InstanceRegisteredEvent.class)).hasSize(1);
	}

	@Test
	@Tag("ci")
	void secretsInMetadataReachCallersButNoEndpointOrToString() {
		String prefix = "membership.services.registration.";
		ConfigurableApplicationContext shop = start("shop", prefix + "metadata.password=hunter2",
				prefix + "metadata.db=jdbc:h2:mem:shop;password=hunter2", prefix + "metadata.prometheus-path=/metrics",
				prefix + "tags=blue,token=hunter2", "membership.tags.secret=hunter2",
				"management.endpoint.env.show-values=always", "management.endpoint.configprops.show-values=always");
		awaitCallable(shop, "shop", 1);
		for (String path : List.of("clusterservices", "clusterservices/prometheus", "env/" + prefix + "tags",
				"env/" + prefix + "metadata.db", "configprops")) {
			assertThat(get(httpPort(shop), "actuator/" + path).body()).as(path)
				.contains("******")
				.doesNotContain("hunter2");
		}
		ServiceInstance instance = shop.getBean(DiscoveryClient.class).getInstances("shop").get(0);
		assertThat(instance.getMetadata()).containsEntry("password", "hunter2");
		assertThat(List
			.of(instance, shop.getBean(ServiceCatalog.class).instances("shop"), shop.getBean(Registration.class),
					shop.getBean(MembershipServicesProperties.class))
			.toString()).doesNotContain("hunter2");
	}

	@ParameterizedTest
	@Tag("ci")
	@CsvSource({ "8000, 1, metadata 'a' has 8000 bytes", "4096, 4096, exceeds the limit of 8192" })
	void anApplicationThatIsTooLargeToRegisterDoesNotStart(int first, int second, String problem) {
		String prefix = "membership.services.registration.metadata.";
		assertThatException()
			.isThrownBy(() -> start("shop", prefix + "a=" + "x".repeat(first), prefix + "b=" + "x".repeat(second)))
			.withStackTraceContaining(problem);
	}

	@Test
	@Tag("ci")
	void theEndpointNamesTheInvalidFieldAndTheRemedy() {
		int port = httpPort(start("shop", "management.endpoint.clusterservices.access=unrestricted"));
		JsonApi endpoint = new JsonApi("http://127.0.0.1:" + port + "/actuator");
		assertThat(endpoint
			.send("POST", "clusterservices", Map.of("maintenance", true, "reason", "disk", "timeToLive", 600))
			.body()).contains("timeToLive", "'600s'");
		String key = "k".repeat(100);
		assertThat(endpoint
			.send("POST", "clusterservices/local/a", Map.of("port", 1, "metadata", key + "=" + "x".repeat(8000)))
			.body()).contains(key, "8000 bytes", "4096", "Shorten it");
	}

	@Test
	@Tag("ci")
	void aRequestForAnotherMemberDoesNotEndTheMaintenance() {
		JsonApi endpoint = new JsonApi("http://127.0.0.1:"
				+ httpPort(start("shop", "management.endpoint.clusterservices.access=unrestricted")) + "/actuator");
		String name = endpoint.send("POST", "clusterservices", Map.of("maintenance", true, "reason", "disk"))
			.headers()
			.firstValue("Membership-Member")
			.orElseThrow();
		assertThat(
				endpoint.send("POST", "clusterservices", Map.of("maintenance", false, "member", "other")).statusCode())
			.isEqualTo(421);
		assertThat(endpoint.get("clusterservices/local").at("/services/0/status").asString()).isEqualTo("critical");
		endpoint.post("clusterservices", Map.of("maintenance", false, "member", name));
		eventually(() -> assertThat(endpoint.get("clusterservices/local").at("/services/0/status").asString())
			.isEqualTo("passing"));
	}

	@Test
	@Tag("ci")
	void theEndpointShowsTheLocalServicesAndTheCatalogAndChangesOnlyTheFirst() {
		ConfigurableApplicationContext shop = start("shop", "management.endpoint.clusterservices.access=unrestricted");
		awaitCallable(shop, "shop", 1);
		int port = httpPort(shop);
		String all = get(port, "actuator/clusterservices").body();
		assertThat(JsonPath.<List<String>>read(all, "$.local.services[*].name")).containsExactly("shop");
		assertThat(JsonPath.<List<String>>read(all, "$.catalog.services[*].name")).containsExactly("shop");

		String path = "actuator/clusterservices/local/extra";
		assertThat(post(port, path, "{\"name\":\"stock\",\"port\":8080,\"tags\":\"a,b\",\"metadata\":\"n=1,m=x=y\"}"))
			.isEqualTo(204);
		String local = get(port, "actuator/clusterservices/local").body();
		assertThat(JsonPath.<List<String>>read(local, "$.services[*].id")).contains("extra");
		assertThat(JsonPath.<List<String>>read(local, "$.syncers[*].catalog")).containsExactly("gossip");
		assertThat(JsonPath.<String>read(get(port, path).body(), "$.metadata.m")).isEqualTo("x=y");
		await("the service in the catalog")
			.until(() -> get(port, "actuator/clusterservices/catalog/stock").statusCode() == 200);
		String stock = get(port, "actuator/clusterservices/catalog/stock").body();
		assertThat(JsonPath.<List<Map<String, Object>>>read(stock, "$.instances")).singleElement()
			.satisfies((instance) -> assertThat(instance).containsEntry("id", "extra")
				.containsEntry("address", "127.0.0.1")
				.containsEntry("port", 8080)
				.containsEntry("status", "passing")
				.containsEntry("stale", false)
				.containsEntry("tags", List.of("a", "b")));

		AvailabilityChangeEvent.publish(shop, ReadinessState.REFUSING_TRAFFIC);
		awaitCallable(shop, "shop", 0);
		assertThat(JsonPath.<List<?>>read(get(port, "actuator/clusterservices/catalog/shop?passing=true").body(),
				"$.instances"))
			.isEmpty();
		assertThat(JsonPath.<List<?>>read(get(port, "actuator/clusterservices/catalog?passing=true").body(),
				"$.services[*].instances[*]"))
			.hasSize(1);

		assertThat(get(port, "actuator/clusterservices/catalog/none").statusCode()).isEqualTo(404);

		assertThat(delete(port, path)).isEqualTo(204);
		assertThat(delete(port, path)).isEqualTo(404);
		assertThat(delete(port, "actuator/clusterservices/catalog/shop")).isEqualTo(404);
		assertThat(post(port, "actuator/clusterservices/local/bad", "{\"port\":70000}")).isEqualTo(400);
		assertThat(post(port, "actuator/clusterservices/local/bad", "{\"port\":1,\"metadata\":\"n\"}")).isEqualTo(400);
		assertThat(post(port, "actuator/clusterservices/local/bad", "{\"port\":1,\"address\":\"stock_1\"}"))
			.isEqualTo(400);
		assertThat(post(port, "actuator/clusterservices/catalog/x", "{\"port\":1}")).isEqualTo(404);
		assertThat(get(port, "actuator/clusterservices/else").statusCode()).isEqualTo(404);
		assertThat(get(port, "actuator/clusterservices/catalog/unknown").statusCode()).isEqualTo(404);

	}

	@Test
	@Tag("slow")
	void theLoadBalancerCallsThroughTheSupplierOfTheStarter() {
		ConfigurableApplicationContext shop = start("shop", "membership.services.selector.default=env=test");
		ConfigurableApplicationContext stock = start("stock", "membership.services.registration.metadata.env=test");
		awaitCallable(shop, "stock", 1);
		assertThat(call(shop)).isEqualTo("stock " + httpPort(stock));
		assertThat(shop.getBean(DiscoveryClient.class).getInstances("shop")).isEmpty();
		assertThat(
				shop.getBean(LoadBalancerClientFactory.class).getInstance("stock", ServiceInstanceListSupplier.class))
			.isInstanceOf(MembershipInstanceListSupplier.class);
	}

	@Tag("ci")
	@Test
	void anOperatorTakesAnInstanceOutOfRotationAndTheOthersSeeWhy() {
		ConfigurableApplicationContext shop = start("shop");
		ConfigurableApplicationContext stock = start("stock",
				"management.endpoint.clusterservices.access=unrestricted");
		awaitCallable(shop, "stock", 1);
		String path = "actuator/clusterservices";
		assertThat(post(httpPort(stock), path, "{\"maintenance\":true,\"reason\":\"new disk\",\"timeToLive\":\"1h\"}"))
			.isEqualTo(204);
		awaitCallable(shop, "stock", 0);
		assertThat(shop.getBean(ServiceCatalog.class).instances("stock").get(0).reason().orElseThrow())
			.startsWith("maintenance until ")
			.endsWith(": new disk");
		AvailabilityChangeEvent.publish(stock, ReadinessState.ACCEPTING_TRAFFIC);
		assertThat(get(httpPort(stock), path + "/local").body()).contains("_node_maintenance", "new disk");
		assertThat(post(httpPort(stock), path, "{\"maintenance\":false}")).isEqualTo(204);
		awaitCallable(shop, "stock", 1);
		assertThat(post(httpPort(stock), path, "{\"maintenance\":true,\"reason\":\"x\",\"id\":\"other\"}"))
			.isEqualTo(404);
		assertThat(answer(httpPort(stock), path, "{\"maintenance\":true}").body()).contains("needs a reason");
		assertThat(post(httpPort(shop), path, "{\"maintenance\":true,\"reason\":\"x\"}")).isIn(404, 405);
	}

	@Test
	@Tag("ci")
	void theEndpointIsReadOnlyByDefault() {
		ConfigurableApplicationContext shop = start("shop");
		assertThat(get(httpPort(shop), "actuator/clusterservices/local").statusCode()).isEqualTo(200);
		assertThat(post(httpPort(shop), "actuator/clusterservices/local/extra", "{\"port\":8080}")).isIn(404, 405);
		assertThat(delete(httpPort(shop), "actuator/clusterservices/local/extra")).isIn(404, 405);
	}

	@Test
	@Tag("ci")
	void springCloudsEndpointSetsTheStatusAndRefusesAnUnknownOne() {
		ConfigurableApplicationContext shop = start("shop");
		awaitCallable(shop, "shop", 1);
		String path = "actuator/serviceregistry";
		HttpResponse<String> refused = answer(httpPort(shop), path, "{\"status\":\"STARTING\"}");
		assertThat(refused.statusCode()).isEqualTo(400);
		assertThat(refused.body()).contains("STARTING", "out_of_service");
		assertThat(post(httpPort(shop), path, "{\"status\":\"OUT_OF_SERVICE\"}")).isEqualTo(200);
		awaitCallable(shop, "shop", 0);
		assertThat(get(httpPort(shop), path).body()).contains("critical");
	}

	@Test
	@Tag("slow")
	void anUnreachableConsulFailsNeitherLivenessNorReadiness() {
		ConfigurableApplicationContext shop = start("shop", "membership.services.consul.url=http://127.0.0.1:1",
				"membership.services.consul.timeout=200ms", "management.metrics.enable.all=true");
		awaitCallable(shop, "shop", 1);
		await("a failed sync").until(() -> syncFailures(httpPort(shop)) > 0);
		assertThat(get(httpPort(shop), "actuator/health/liveness").statusCode()).isEqualTo(200);
		assertThat(get(httpPort(shop), "actuator/health/readiness").statusCode()).isEqualTo(200);
		assertThat(get(httpPort(shop), "actuator/health").statusCode()).isEqualTo(200);
		String local = get(httpPort(shop), "actuator/clusterservices/local").body();
		assertThat(JsonPath.<Integer>read(local, "$.outOfSync")).isPositive();
		assertThat(JsonPath.<List<String>>read(local, "$.syncers[*].catalog")).containsExactly("gossip", "consul");
	}

	private double syncFailures(int port) {
		String path = "actuator/metrics/membership.services.sync.failures";
		HttpResponse<String> response = get(port, path);
		return (response.statusCode() == 200)
				? JsonPath.<List<Double>>read(response.body(), "$.measurements[?(@.statistic=='COUNT')].value").get(0)
				: 0;
	}

	private ConfigurableApplicationContext start(String name, String... properties) {
		return this.applications.withProperties("spring.application.name=" + name).start(name + "-node", properties);
	}

	private static String call(ConfigurableApplicationContext shop) {
		return shop.getBean(RestClient.Builder.class)
			.build()
			.get()
			.uri("http://stock/who")
			.retrieve()
			.body(String.class);
	}

	private static void awaitCallable(ConfigurableApplicationContext context, String service, int instances) {
		await(instances + " instances of " + service)
			.until(() -> context.getBean(DiscoveryClient.class).getInstances(service).size() == instances);
	}

	private HttpResponse<String> get(int port, String path) {
		return http(port).send("GET", path, null);
	}

	private int post(int port, String path, String body) {
		return answer(port, path, body).statusCode();
	}

	private HttpResponse<String> answer(int port, String path, String body) {
		return http(port).send("POST", path, new RawValue(body));
	}

	private int delete(int port, String path) {
		return http(port).send("DELETE", path, null).statusCode();
	}

	private static JsonApi http(int port) {
		return new JsonApi("http://127.0.0.1:" + port);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@RestController
	static class Application {

		private final Queue<ApplicationEvent> events = new ConcurrentLinkedQueue<>();

		private final Queue<String> stocks = new ConcurrentLinkedQueue<>();

		private volatile String name = "";

		@Bean
		@LoadBalanced
		RestClient.Builder loadBalancedRestClientBuilder(RestClientBuilderConfigurer configurer) {
			return configurer.configure(RestClient.builder());
		}

		@GetMapping("/who")
		String who() {
			return this.name;
		}

		@EventListener
		void heard(ApplicationEvent event) {
			this.events.add(event);
			if (event instanceof InstanceRegisteredEvent<?>) {
				Registration registration = of(InstancePreRegisteredEvent.class).get(0).getRegistration();
				this.name = registration.getServiceId() + " " + registration.getPort();
			}
		}

		@OnServiceChange("stock")
		void stock(CatalogService stock, ServiceEvent event) {
			this.stocks.add(stock.name() + " " + stock.passing() + " after " + event.getClass().getSimpleName());
		}

		<T> List<T> of(Class<T> type) {
			return this.events.stream().filter(type::isInstance).map(type::cast).toList();
		}

	}

}
