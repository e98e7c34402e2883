package io.membership.benchmarks.peers;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import io.membership.benchmarks.Measurement;
import io.membership.benchmarks.cluster.BenchmarkMember;
import io.membership.benchmarks.cluster.Reports;
import io.membership.benchmarks.cluster.Traffic;
import io.membership.bus.RemoteEvent;
import io.membership.cluster.Cluster;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberJoinedEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Spring Boot applications with the starter's defaults; a broadcast is a
 * {@link RemoteEvent}, from {@code publishEvent} through JSON to an
 * {@link EventListener}.
 */
final class RemoteEventsPeer extends ChannelsPeer {

	@Override
	public String name() {
		return Measurement.IMPL + "-remote-events";
	}

	@Override
	public BenchmarkMember member(Reports cluster, int index) {
		return new Application(cluster, index);
	}

	@Override
	public Traffic traffic() {
		throw new UnsupportedOperationException(name() + " requires the option -processes");
	}

	@RemoteEvent
	record Payload(long id, int sender, String text) {
	}

	@EnableAutoConfiguration
	static class Configuration {

	}

	final class Application extends TcpMember {

		private volatile @Nullable ConfigurableApplicationContext context;

		private Application(Reports cluster, int index) {
			super(cluster, index);
		}

		@Override
		void connect() {
			ConfigurableApplicationContext started = new SpringApplicationBuilder(Configuration.class)
				.web(WebApplicationType.NONE)
				.initializers(
						(GenericApplicationContext created) -> created.registerBean(Application.class, () -> this))
				.run("--spring.main.banner-mode=off", "--logging.level.root=warn",
						"--membership.node-name=" + address(), "--membership.bind-address=127.0.0.1",
						"--membership.bind-port=" + port(), "--membership.join=" + TcpPeer.address(TcpPeer.port(0)),
						"--membership.remote-events.packages=" + Payload.class.getPackageName());
			count(started.getBean(Cluster.class));
			this.context = started;
		}

		@EventListener
		void on(Payload event) {
			arrived(event.id(), event.sender());
		}

		@EventListener
		void on(MemberJoinedEvent event) {
			joined();
		}

		@EventListener
		void on(MemberFailedEvent event) {
			gone(event.getMember().name());
		}

		@Override
		void disconnect() {
			Objects.requireNonNull(this.context).close();
		}

		@Override
		protected void shutdown() {
			disconnect();
		}

		@Override
		protected void broadcast(long id, byte[] message) {
			String text = new String(message, HEADER_BYTES, message.length - HEADER_BYTES, StandardCharsets.ISO_8859_1);
			Objects.requireNonNull(this.context)
				.publishEvent(new Payload(id, ByteBuffer.wrap(message).getInt(Long.BYTES), text));
		}

	}

}
