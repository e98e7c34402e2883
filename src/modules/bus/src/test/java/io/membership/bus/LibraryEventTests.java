package io.membership.bus;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.bus.autoconfigure.MembershipRemoteEventsAutoConfiguration;
import io.membership.channel.autoconfigure.MembershipChannelsAutoConfiguration;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.event.TransactionalEventListener;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Events that are in none of the application's packages, with default settings. */
public class LibraryEventTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local");

	@Test
	void anEventThatAListenerWouldReceiveIsDeliveredOrReportedAsLost() {
		List<Object> heard = this.applications.start("receiver").getBean(Application.class).heard;
		ApplicationContext sender = this.applications.start("sender");
		eventually(() -> assertThat(sender.getBean(ClusterTemplate.class).members()).hasSize(2));
		List<Object> named = List.of(new Parameter(1), new Wrapped(2), new Attribute(3), new Permitted(4),
				new ForBean(5));
		named.forEach(sender::publishEvent);
		sender.publishEvent(new Unheard(6));
		sender.publishEvent(new OnlyOnThePublisher(7));
		sender.publishEvent(new UnnamedSubtype(8));
		sender.publishEvent(new OfPlainInterface(9));
		sender.publishEvent(new Parameter(10));
		eventually(() -> assertThat(heard).containsExactly(new Parameter(1), new Wrapped(2), "attribute",
				new Permitted(4), new ForBean(5), "lost 1", "lost 1", new Parameter(10)));
	}

	@Test
	void aListenerOfAllEventsDoesNotAcceptThemButLearnsOfTheLoss() {
		List<Object> heard = this.applications.withInitializer((context) -> context.registerBean(Audit.class))
			.start("receiver")
			.getBean(Application.class).heard;
		ApplicationContext sender = this.applications.start("sender");
		eventually(() -> assertThat(sender.getBean(ClusterTemplate.class).members()).hasSize(2));
		sender.publishEvent(new Unheard(1));
		eventually(() -> assertThat(heard).containsExactly("lost 1"));
	}

	static class Audit {

		@EventListener
		void on(Object event) {
		}

	}

	@RemoteEvent
	public record Parameter(int id) {
	}

	@RemoteEvent
	record Wrapped(int id) {
	}

	@RemoteEvent
	record Attribute(int id) {
	}

	@RemoteEvent
	record ForBean(int id) {
	}

	@RemoteEvent
	record Unheard(int id) {
	}

	@RemoteEvent
	record OnlyOnThePublisher(int id) {
	}

	@RemoteEvent
	sealed interface Sealed {

	}

	record Permitted(int id) implements Sealed {
	}

	@RemoteEvent
	interface Open {

	}

	record UnnamedSubtype(int id) implements Open {
	}

	interface Plain {

	}

	@RemoteEvent
	record OfPlainInterface(int id) implements Plain {
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipChannelsAutoConfiguration.class,
			MembershipRemoteEventsAutoConfiguration.class })
	static class Application {

		private final List<Object> heard = new CopyOnWriteArrayList<>();

		@EventListener
		void onParameter(Parameter event) {
			this.heard.add(event);
		}

		@EventListener
		void onWrapped(ReceivedRemoteEvent<? extends Wrapped> event) {
			this.heard.add(event.getPayload());
		}

		@EventListener(Attribute.class)
		void onAttribute() {
			this.heard.add("attribute");
		}

		@EventListener({ Sealed.class, Open.class, Plain.class })
		void onSupertype(Object event) {
			this.heard.add(event);
		}

		@TransactionalEventListener
		void afterCommit(OnlyOnThePublisher event) {
		}

		@EventListener
		void onLoss(RemoteEventsLostEvent event) {
			this.heard.add("lost " + event.getCount());
		}

		@Bean
		BeanListener listener() {
			return new BeanListener(this.heard);
		}

	}

	record BeanListener(List<Object> heard) implements ApplicationListener<PayloadApplicationEvent<ForBean>> {

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<ForBean> event) {
			this.heard.add(event.getPayload());
		}

	}

}
