package io.membership.channel.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.ReplicatedMaps;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;

/** Kotlin writes a wildcard in a map's type where its listener has none. */
@Tag("ci")
class MapListenerTests {

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Application.class);

	@Test
	void eachListenerHearsExactlyTheMapsOfItsValueType() {
		// Startup waits until the listeners have processed the loaded entries.
		assertThat(this.applications.startAlone("first").getBean(Heard.class).events).containsExactlyInAnyOrder(
				"exact: flags", "exact: wildcard", "wildcard: flags", "wildcard: wildcard", "interface: flags",
				"interface: wildcard", "inherited set: flags", "inherited set: wildcard", "inherited element: flags",
				"inherited element: wildcard", "inherited text: text", "nested: nested", "array: array",
				"array: wildcard-array", "any: any", "raw: raw", "bounded: number");
	}

	record Flag(boolean on) {
	}

	static class Heard {

		private final List<String> events = new CopyOnWriteArrayList<>();

		void add(String listener, ReplicatedMapEvent<?> event) {
			this.events.add(listener + ": " + event.mapName());
		}

	}

	abstract static class Base<T> {

		private final Heard heard;

		private final String name;

		Base(Heard heard, String name) {
			this.heard = heard;
			this.name = name;
		}

		@EventListener
		void on(ReplicatedMapEvent<T> event) {
			this.heard.add(this.name, event);
		}

	}

	static class Texts extends Base<String> {

		Texts(Heard heard) {
			super(heard, "inherited text");
		}

	}

	static class Sets extends Base<Set<? extends Flag>> {

		Sets(Heard heard) {
			super(heard, "inherited set");
		}

	}

	interface SetListener<T> {

		Heard heard();

		@EventListener
		default void on(ReplicatedMapEvent<Set<T>> event) {
			heard().add("inherited element", event);
		}

	}

	record Elements(Heard heard) implements SetListener<Flag> {
	}

	record Implementing(Heard heard) implements ApplicationListener<ReplicatedMapEvent<Set<Flag>>> {

		@Override
		public void onApplicationEvent(ReplicatedMapEvent<Set<Flag>> event) {
			this.heard.add("interface", event);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Heard.class, Texts.class, Sets.class, Elements.class, Implementing.class })
	@SuppressWarnings({ "rawtypes", "unchecked" })
	static class Application {

		private final Heard heard;

		Application(ReplicatedMaps maps, Heard heard) {
			this.heard = heard;
			maps.create("text", String.class, () -> Map.of("k", "v"));
			maps.create("number", Long.class, () -> Map.of("k", 1L));
			create(maps, "raw", List.of(), new ParameterizedTypeReference<List<Enum>>() {
			});
			create(maps, "flags", Set.of(), new ParameterizedTypeReference<Set<Flag>>() {
			});
			create(maps, "wildcard", Set.of(), new ParameterizedTypeReference<Set<? extends Flag>>() {
			});
			create(maps, "unheard", Set.of(), new ParameterizedTypeReference<Set<? extends String>>() {
			});
			create(maps, "any", Map.of(), new ParameterizedTypeReference<Map<String, ?>>() {
			});
			create(maps, "nested", Map.of(),
					new ParameterizedTypeReference<Map<String, ? extends Set<? extends Flag>>>() {
					});
			create(maps, "array", new Set[0], new ParameterizedTypeReference<Set<Flag>[]>() {
			});
			create(maps, "wildcard-array", new Set[0], new ParameterizedTypeReference<Set<? extends Flag>[]>() {
			});
			create(maps, "unheard-array", new Set[0], new ParameterizedTypeReference<Set<String>[]>() {
			});
		}

		private static <V> void create(ReplicatedMaps maps, String name, V value, ParameterizedTypeReference<V> type) {
			maps.create(name, type, () -> Map.of("k", value));
		}

		@EventListener
		void exact(ReplicatedMapEvent<Set<Flag>> event) {
			this.heard.add("exact", event);
		}

		@EventListener
		void wildcard(ReplicatedMapEvent<Set<? extends Flag>> event) {
			this.heard.add("wildcard", event);
		}

		@EventListener
		void nested(ReplicatedMapEvent<Map<String, Set<Flag>>> event) {
			this.heard.add("nested", event);
		}

		@EventListener
		void array(ReplicatedMapEvent<Set<Flag>[]> event) {
			this.heard.add("array", event);
		}

		@EventListener
		void any(ReplicatedMapEvent<Map<String, Object>> event) {
			this.heard.add("any", event);
		}

		@EventListener
		void raw(ReplicatedMapEvent<List<Enum>> event) {
			this.heard.add("raw", event);
		}

		@EventListener
		void bounded(ReplicatedMapEvent<? extends Number> event) {
			this.heard.add("bounded", event);
		}

	}

}
