package io.membership.sample.stock;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers requests for items, and names the instance that answered. */
@RestController
class StockController {

	private static final int INITIAL_STOCK = 1000;

	private final Map<String, Integer> stockByItem = new ConcurrentHashMap<>();

	private final Duration simulatedLatency;

	private volatile int port;

	StockController(@Value("${stock.work}") Duration simulatedLatency) {
		this.simulatedLatency = simulatedLatency;
	}

	@EventListener
	void onWebServerInitialized(WebServerInitializedEvent event) {
		this.port = event.getWebServer().getPort();
	}

	@GetMapping("/items/{item}")
	Stock stock(@PathVariable String item) throws InterruptedException {
		simulateLatency();
		return createResponse(item, this.stockByItem.getOrDefault(item, INITIAL_STOCK));
	}

	@PostMapping("/items/{item}/reservations")
	Stock reserve(@PathVariable String item) throws InterruptedException {
		simulateLatency();
		return createResponse(item,
				this.stockByItem.merge(item, INITIAL_STOCK - 1, (now, ignored) -> Math.max(0, now - 1)));
	}

	private Stock createResponse(String item, int number) {
		return new Stock(item, number, "stock:" + this.port);
	}

	private void simulateLatency() throws InterruptedException {
		Thread.sleep(this.simulatedLatency.toMillis());
	}

}
