package io.membership.instances;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import io.membership.test.TestMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafkaContextCustomizer;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactories;
import org.springframework.test.context.ContextCustomizerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances use the application's embedded Kafka broker. */
@Tag("ci")
@DirtiesContext
@MembershipTest(instances = 1)
@ContextCustomizerFactories(EmbeddedBrokerTests.Kafka.class)
class EmbeddedBrokerTests {

	private static final List<EmbeddedKafkaBroker> started = new CopyOnWriteArrayList<>();

	@Test
	void oneBrokerStartsAndOutlivesTheInstances(@Autowired TestCluster cluster, @Autowired EmbeddedKafkaBroker broker) {
		TestMember instance = cluster.member("instance-1");
		assertThat(instance.getBean(EmbeddedKafkaBroker.class)).isSameAs(broker);
		instance.crash();
		assertThat(started).containsExactly(broker);
		assertThat(broker.isRunning()).isTrue();
	}

	static class Kafka implements ContextCustomizerFactory {

		@Override
		public ContextCustomizer createContextCustomizer(Class<?> testClass,
				List<ContextConfigurationAttributes> attributes) {
			return new EmbeddedKafkaContextCustomizer(started);
		}

	}

}
