package io.membership.compatibility;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.google.gson.Gson;
import com.google.gson.annotations.SerializedName;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferFactory;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.http.codec.json.GsonEncoder;
import org.springframework.util.MimeType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.function.client.WebClient;

/** Shows which JSON library its server and its clients use. Runs without the starter. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public class JsonApplication {

	private final String echoUrl;

	JsonApplication(@Value("${server.port}") int port) {
		this.echoUrl = "http://127.0.0.1:" + port + "/echo";
	}

	/**
	 * Starts the application.
	 * @param arguments its properties
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(JsonApplication.class, arguments);
	}

	@PostMapping("/echo")
	Order echo(@RequestBody Order order) {
		return order;
	}

	@GetMapping("/rest-client")
	CompletableFuture<String> restClient() {
		return CompletableFuture.supplyAsync(() -> String.valueOf(RestClient.create()
			.post()
			.uri(this.echoUrl)
			.contentType(MediaType.APPLICATION_JSON)
			.body(new Order("7"))
			.retrieve()
			.body(Order.class)));
	}

	@PostMapping("/echo/first")
	Order first(@RequestBody Order[] orders) {
		return orders[0];
	}

	/** Sends an array, for the reason given at {@link SingleGsonValues}. */
	@GetMapping("/web-client")
	Mono<String> webClient() {
		return WebClient.create()
			.post()
			.uri(this.echoUrl + "/first")
			.contentType(MediaType.APPLICATION_JSON)
			.body(Flux.just(new Order("7")), Order.class)
			.retrieve()
			.bodyToMono(Order.class)
			.map(Order::toString);
	}

	/** The encoder of Spring 7.0 fails on a single value, also without the starter. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Gson.class)
	static class SingleGsonValues implements WebFluxConfigurer {

		@Override
		public void configureHttpMessageCodecs(ServerCodecConfigurer codecs) {
			codecs.defaultCodecs().gsonEncoder(new GsonEncoder() {
				@Override
				public Flux<DataBuffer> encode(Publisher<?> values, DataBufferFactory buffers, ResolvableType type,
						@Nullable MimeType mimeType, @Nullable Map<String, Object> hints) {
					return Flux.from(values).map((value) -> encodeValue(value, buffers, type, mimeType, hints));
				}
			});
		}

	}

	/** Each library has a different name for the field. */
	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	record Order(@SerializedName("order-id") String orderId) {
	}

}
