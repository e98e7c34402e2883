package io.membership.sample.stock;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.bus.RemoteEvent;
import io.membership.bus.cache.ClusterCaches;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Changes prices at all instances, and evicts them from the caches of the shops. */
@RestController
class PriceController {

	private static final int INITIAL_PRICE_CENTS = 100;

	@RemoteEvent
	record PriceChanged(String item, int cents) {
	}

	private final Map<String, Integer> prices = new ConcurrentHashMap<>();

	private final ApplicationEventPublisher events;

	private final ClusterCaches caches;

	PriceController(ApplicationEventPublisher events, ClusterCaches caches) {
		this.events = events;
		this.caches = caches;
	}

	@GetMapping("/prices/{item}")
	int price(@PathVariable String item) {
		return this.prices.getOrDefault(item, INITIAL_PRICE_CENTS);
	}

	@PutMapping("/prices/{item}")
	void changePrice(@PathVariable String item, @RequestParam int cents) {
		this.events.publishEvent(new PriceChanged(item, cents));
	}

	/**
	 * Called on every instance. Each evicts the price after its own change: until then, a
	 * shop could read the old price from it and keep that.
	 */
	@EventListener
	void onPriceChanged(PriceChanged event) {
		this.prices.put(event.item(), event.cents());
		this.caches.evict("prices", event.item());
	}

}
