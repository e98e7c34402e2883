package io.membership.repository;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.springframework.beans.factory.annotation.Value;

/** Completes the examples of the sharding guide with devices and a controller. */
public final class ShardedService {

	private static final String SOURCE = """
			import org.springframework.web.bind.annotation.*;

			@org.springframework.stereotype.Component("devices")
			class TestDevices extends io.membership.repository.ShardedService.Devices
					implements DevicePolling.Devices {
			}

			@RestController
			record Limits(RateLimiter limiter) {
				@GetMapping("/limits/{client}")
				boolean tryAcquire(@PathVariable String client) {
					return this.limiter.tryAcquire(client);
				}
			}""";

	private ShardedService() {
	}

	static ExampleApplication compile(Path folder) throws IOException {
		return new ExampleApplication(folder, SOURCE, List.of("DevicePolling", "RateLimiter"));
	}

	/** Public, because its subclass has another class loader. */
	public static class Devices {

		final Set<String> polled = ConcurrentHashMap.newKeySet();

		/** Receives each device that is started (true) or stopped (false). */
		volatile BiConsumer<String, Boolean> listener = (_, _) -> {
		};

		private volatile Set<String> ids = Set.of();

		@Value("${devices}")
		void setCount(int count) {
			this.ids = IntStream.range(0, count).mapToObj((id) -> "device-" + id).collect(Collectors.toSet());
		}

		public Set<String> ids() {
			return this.ids;
		}

		public void start(String id) {
			this.listener.accept(id, true);
			this.polled.add(id);
		}

		public void stop(String id) {
			this.listener.accept(id, false);
			this.polled.remove(id);
		}

	}

}
