package io.membership.compatibility;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.bus.RemoteEvent;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Places orders, with Spring Modulith's event publication registry. The property
 * {@code remedy} selects the event for which the invoice is written.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
public class ModulithApplication {

	private static final List<String> work = new CopyOnWriteArrayList<>();

	private final ApplicationEventPublisher events;

	private final IncompleteEventPublications incomplete;

	ModulithApplication(ApplicationEventPublisher events, IncompleteEventPublications incomplete) {
		this.events = events;
		this.incomplete = incomplete;
	}

	/**
	 * Starts the application.
	 * @param arguments its properties
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(ModulithApplication.class, arguments);
	}

	@PostMapping("/orders")
	@Transactional
	void placeOrder() {
		this.events.publishEvent(new OrderPlaced(1));
		this.events.publishEvent(new InvoiceDue(1));
	}

	/** Resubmits the incomplete publications, and returns their events. */
	@PostMapping("/resubmissions")
	List<String> resubmit() {
		List<String> resubmitted = new CopyOnWriteArrayList<>();
		this.incomplete
			.resubmitIncompletePublications((publication) -> resubmitted.add(publication.getEvent().toString()));
		return resubmitted;
	}

	@GetMapping("/work")
	List<String> work() {
		return work;
	}

	@EventListener(OrderPlaced.class)
	void notifyUsers() {
		work.add("notification");
	}

	/** The registry ignores this phase. */
	@TransactionalEventListener(classes = OrderPlaced.class, phase = TransactionPhase.BEFORE_COMMIT)
	void audit() {
		work.add("audit");
	}

	@RemoteEvent
	record OrderPlaced(int order) {
	}

	record InvoiceDue(int order) {
	}

	@Component
	@ConditionalOnBooleanProperty(name = "remedy", havingValue = false)
	static class InvoicesForTheRemoteEvent {

		@ApplicationModuleListener
		void writeInvoice(OrderPlaced event) {
			work.add("invoice " + event.order());
		}

	}

	@Component
	@ConditionalOnBooleanProperty("remedy")
	static class InvoicesForASeparateEvent {

		@ApplicationModuleListener
		void writeInvoice(InvoiceDue event) {
			work.add("invoice " + event.order());
		}

	}

}
