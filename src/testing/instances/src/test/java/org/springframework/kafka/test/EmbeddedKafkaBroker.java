package org.springframework.kafka.test;

/** A stand-in with the name of Spring Kafka's type. A real broker takes long to start. */
public class EmbeddedKafkaBroker implements AutoCloseable {

	private volatile boolean running = true;

	public boolean isRunning() {
		return this.running;
	}

	@Override
	public void close() {
		this.running = false;
	}

}
