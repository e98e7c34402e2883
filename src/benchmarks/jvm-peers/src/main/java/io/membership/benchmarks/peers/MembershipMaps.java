package io.membership.benchmarks.peers;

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

	private @Nullable ReplicatedMap<Flag> map;

	@Override
	public void start() {
		this.context = Applications.run(Listener.class, List.of("--spring.main.web-application-type=none"));
	}

	@Override
	public void stop() {
		context().close();
	}

	@Override
	public boolean isSettled(int members) {
		return context().getBean(ClusterTemplate.class).members().size() == members;
	}

	@Override
	public void open(String name) {
		context().getBean(Listener.class).target = null;
		this.map = context().getBean(ReplicatedMaps.class).create(name, Flag.class);
	}

	@Override
	public void put(String key, Flag value) {
		map().put(key, value);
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

	private ReplicatedMap<Flag> map() {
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
