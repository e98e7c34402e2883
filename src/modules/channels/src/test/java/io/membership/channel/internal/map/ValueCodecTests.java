package io.membership.channel.internal.map;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.membership.channel.ReplicatedMap;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.PayloadCodec;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** Which values a map accepts. */
class ValueCodecTests {

	private static final PayloadCodec JSON = new JacksonPayloadCodec();

	static Stream<Arguments> changed() {
		return Stream.of(arguments(Rule.class, new UserRule()), arguments(Rule.class, new DenyRule()),
				arguments(Rule.class, proxy(new UserRule())), arguments(Rule.class, new Rule() {
					@Override
					boolean allows(String user) {
						return false;
					}
				}), arguments(Policy.class, new Policy(new UserRule())),
				arguments(Policy.class, new Policy(new DenyRule())),
				arguments(Rule[].class, new Rule[] { new Rule(), new DenyRule() }),
				arguments(generic(List.class, Rule.class), List.of(new Rule(), new UserRule())),
				arguments(generic(Set.class, Rule.class), Set.of(new Rule(), new UserRule())),
				arguments(generic(Map.class, String.class, Rule.class), Map.of("a", new UserRule())),
				arguments(generic(Optional.class, Rule.class), Optional.of(new UserRule())),
				arguments(Object.class, "1.10"), arguments(Object.class, "true"), arguments(Object.class, "\"a\""),
				arguments(Object.class, 1L), arguments(Number.class, new BigDecimal("1.10")),
				arguments(Object.class, new Policy(new Rule())), arguments(Object.class, Level.LOW),
				arguments(Object.class, Set.of("a")), arguments(Object.class, Set.of()),
				arguments(Object.class, new int[] { 1 }), arguments(Object.class, new byte[] { '1' }),
				arguments(Object.class, Map.of(1, "a")), arguments(Object.class, List.of(1L, 1L << 40)),
				arguments(generic(Map.class, String.class, Object.class), Map.of("id", new UUID(1, 2))),
				arguments(Setting.class, new Setting(Instant.EPOCH)),
				arguments(generic(Box.class, Object.class), new Box<>(Set.of("a"))), arguments(String.class, "\ud800"));
	}

	@ParameterizedTest
	@MethodSource("changed")
	@Verifies("maps-value-class")
	void aValueThatWouldBeReadAsAnotherIsRefused(Type type, Object value) {
		ReplicatedMap<Object> map = map(JSON, type);
		assertThatIllegalArgumentException().isThrownBy(() -> map.put("k", value))
			.withMessageContainingAll("would be read as", "map 'values'");
		assertThat(map.asMap()).isEmpty();
	}

	static Stream<Arguments> preserved() {
		Type texts = generic(List.class, String.class);
		Type attributes = generic(Map.class, String.class, Object.class);
		return Stream.of(arguments(Rule.class, new Rule()), arguments(UserRule.class, new UserRule()),
				arguments(Rule.class, proxy(new Rule())), arguments(Rule.class, new Rule() {
					{
						setAction("write");
					}
				}), arguments(Policy.class, new Policy(null)), arguments(Shape.class, new Circle(1)),
				arguments(Drawing.class,
						new Drawing(Set.of(new Layer(new Circle(1)), new Layer(new Square(2)), new Layer(null)),
								Set.of("a", "b"))),
				arguments(Level.class, Level.HIGH), arguments(Named.class, (Named) () -> "a"),
				arguments(texts, List.of("a")), arguments(texts, new LinkedList<>(List.of("a"))),
				arguments(generic(Collection.class, String.class), Set.of("a")),
				arguments(generic(Deque.class, String.class), new ArrayDeque<>(List.of("a"))),
				arguments(generic(SequencedCollection.class, String.class), new TreeSet<>(Set.of("a"))),
				arguments(new ParameterizedTypeReference<Box<Collection<String>>>() {
				}.getType(), new Box<>(Set.of("a"))),
				arguments(generic(Set.class, String.class), new TreeSet<>(Set.of("b", "a"))),
				arguments(generic(Map.class, Integer.class, Long.class), new TreeMap<>(Map.of(1, 2L))),
				arguments(generic(Optional.class, String.class), Optional.of("a")),
				arguments(generic(Optional.class, String.class), Optional.empty()),
				arguments(attributes, new HashMap<>(Map.of("a", 1, "b", List.of("1.10", 1.5), "c", Map.of()))),
				arguments(Object.class, 1), arguments(Object.class, 1L << 40), arguments(Object.class, true),
				arguments(Object.class, List.of("a")), arguments(Object.class, Map.of("a", "1.10")),
				arguments(Number.class, 1.5), arguments(Setting.class, new Setting("1.10")), arguments(long.class, 1L),
				arguments(BigDecimal.class, new BigDecimal("1.10")), arguments(String.class, "1.10"),
				arguments(CharSequence.class, new StringBuilder("a")), arguments(byte[].class, new byte[] { 1 }),
				arguments(Rule[].class, new Rule[] { new Rule(), null }), arguments(Date.class, new Timestamp(1000)),
				arguments(ZoneId.class, ZoneId.of("Europe/Paris")),
				arguments(JsonNode.class, new JsonMapper().createObjectNode().put("a", 1L)),
				arguments(Folder.class, Folder.withChild()));
	}

	@ParameterizedTest
	@MethodSource("preserved")
	@Verifies("maps-value-class")
	void aValueThatKeepsItsMeaningIsAccepted(Type type, Object value) {
		ReplicatedMap<Object> map = map(JSON, type);
		map.put("k", value);
		assertThat(map.get("k")).isNotNull();
	}

	@Test
	void aCustomCodecMayNormalizeAValue() {
		ReplicatedMap<Object> map = map(new PayloadCodec() {

			@Override
			public byte[] encode(Object payload) {
				return new byte[] { (byte) ((Duration) payload).toSeconds() };
			}

			@Override
			public Object decode(byte[] payload, Type type) {
				return Duration.ofSeconds(payload[0]);
			}

		}, Duration.class);
		map.put("k", Duration.ofMillis(1500));
		assertThat(map.get("k")).isEqualTo(Duration.ofSeconds(1));
	}

	private static ReplicatedMap<Object> map(PayloadCodec codec, Type type) {
		return new DefaultReplicatedMaps(SimulatedCluster.of(0).start().start("a").cluster(),
				new PayloadConverter(codec), "", Duration.ofHours(1), (event) -> {
				})
			.create("values", ParameterizedTypeReference.forType(type));
	}

	private static Type generic(Class<?> type, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	private static Object proxy(Object target) {
		ProxyFactory factory = new ProxyFactory(target);
		factory.setProxyTargetClass(true);
		factory.setOpaque(true);
		return factory.getProxy();
	}

	/** Has no equals method. The annotation hides the getters of a proxy. */
	@JsonSerialize(as = Rule.class)
	static class Rule {

		private String action = "read";

		public String getAction() {
			return this.action;
		}

		public void setAction(String action) {
			this.action = action;
		}

		boolean allows(String user) {
			return true;
		}

	}

	@JsonSerialize
	static class UserRule extends Rule {

		public String user = "ann";

	}

	static class DenyRule extends Rule {

	}

	record Policy(Rule rule) {
	}

	record Box<T>(T content) {
	}

	record Setting(Object value) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
	@JsonSubTypes({ @JsonSubTypes.Type(Circle.class), @JsonSubTypes.Type(Square.class) })
	interface Shape {

	}

	record Circle(int radius) implements Shape {
	}

	record Square(int side) implements Shape {
	}

	record Layer(Shape shape) {
	}

	record Drawing(Set<Layer> layers, Collection<String> tags) {
	}

	enum Level {

		LOW, HIGH {
			@Override
			public String toString() {
				return "high";
			}
		}

	}

	@JsonDeserialize(as = Name.class)
	interface Named {

		String getName();

	}

	record Name(String name) implements Named {

		@Override
		public String getName() {
			return this.name;
		}

	}

	/** Has a cycle, and fields that need not arrive. */
	static class Folder {

		@JsonManagedReference
		public List<Folder> children = new ArrayList<>();

		@JsonBackReference
		public Folder parent;

		@JsonIgnore
		public Map<String, Object> cache = new HashMap<>();

		@JsonIgnore
		public Rule attachment = new Rule();

		transient Rule rule = new Rule();

		static Folder withChild() {
			Folder root = new Folder();
			root.children.add(new Folder());
			root.children.getFirst().parent = root;
			root.cache.put("size", 1L);
			root.attachment = new UserRule();
			root.rule = new UserRule();
			return root;
		}

	}

}
