package io.membership.benchmarks.peers;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.ReplicatedMaps;
import io.membership.spring.ClusterTemplate;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/** The replicated map in a Spring Boot application with the starter's defaults. */
final class MembershipMaps implements MapLibrary {

	private @Nullable ConfigurableApplicationContext context;

	private @Nullable ReplicatedMap<Object> map;

	@Override
	public void start() {
		this.context = Applications.run(Listener.class, List.of("--spring.main.web-application-type=none"));
	}

	@Override
	public void stop() {
		context().close();
		this.map = null;
	}

	@Override
	public boolean isSettled(int members) {
		return context().getBean(ClusterTemplate.class).members().size() == members;
	}

	@Override
	@SuppressWarnings("unchecked") // The benchmark writes only values of that type.
	public void open(String name, Class<?> valueType) {
		context().getBean(Listener.class).target = null;
		this.map = context().getBean(ReplicatedMaps.class).create(name, (Class<Object>) valueType);
	}

	@Override
	public void put(String key, Object value) {
		map().put(key, value);
	}

	@Override
	public void put(String key, Object value, Duration timeToLive) {
		map().put(key, value, timeToLive);
	}

	@Override
	public void putDurably(String key, Object value) {
		map().put(key, value);
		map().flush().join();
	}

	@Override
	public @Nullable Object get(String key) {
		return map().get(key);
	}

	@Override
	public boolean isEmpty() {
		return map().asMap().isEmpty();
	}

	@Override
	public int size() {
		return map().asMap().size();
	}

	@Override
	public void listen(Consumer<Flag> listener) {
		context().getBean(Listener.class).target = listener;
	}

	private ConfigurableApplicationContext context() {
		return Objects.requireNonNull(this.context);
	}

	private ReplicatedMap<Object> map() {
		return Objects.requireNonNull(this.map);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Listener {

		private volatile @Nullable Consumer<Flag> target;

		@EventListener
		void onChange(ReplicatedMapEvent<Flag> event) {
			Consumer<Flag> current = this.target;
			Flag value = event.newValue();
			if (current != null && value != null) {
				current.accept(value);
			}
		}

	}

}
