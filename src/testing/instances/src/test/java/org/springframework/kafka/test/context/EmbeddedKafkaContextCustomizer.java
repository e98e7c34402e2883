package org.springframework.kafka.test.context;

import java.util.List;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/** A stand-in that, like the original, starts its broker before any bean is created. */
public record EmbeddedKafkaContextCustomizer(List<EmbeddedKafkaBroker> started) implements ContextCustomizer {

	@Override
	public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
		EmbeddedKafkaBroker broker = new EmbeddedKafkaBroker();
		this.started.add(broker);
		((GenericApplicationContext) context).registerBean("embeddedKafka", EmbeddedKafkaBroker.class, () -> broker);
	}

	/** The context cache needs a hash code that does not change. */
	@Override
	public int hashCode() {
		return 0;
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof EmbeddedKafkaContextCustomizer;
	}

}
