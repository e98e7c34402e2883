package io.membership;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.ReconnectTimeoutOverride;
import io.membership.cluster.internal.InternalCluster;
import io.membership.gossip.CidrBlock;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.SeedProvider;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.internal.runtime.TransportFactory;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Rules that hold for every setting. */
class ConfigRecordTests {

	private static final Map<Class<?>, Object> NEGATIVE = Map.of(int.class, -7, long.class, -7L, Duration.class,
			Duration.ofSeconds(-7));

	/** Settings whose property has another name. */
	private static final Map<String, String> RENAMED = Map.of("protocolVersion", "serf", "eventQueueCapacity",
			"queueCapacity");

	@ParameterizedTest
	@MethodSource
	void aWitherChangesOnlyItsOwnSetting(Record config) throws ReflectiveOperationException {
		for (RecordComponent component : config.getClass().getRecordComponents()) {
			Record changed = with(config, component);
			for (RecordComponent other : config.getClass().getRecordComponents()) {
				boolean same = Objects.deepEquals(value(other, changed), value(other, config));
				assertThat(same).as("%s after a change of %s", other, component.getName())
					.isEqualTo(!other.getName().equals(component.getName()));
			}
		}
	}

	@Test
	void presetsDoNotShareAKeyring() {
		assertThat(MemberlistConfig.lan("a").encryption().keyring())
			.isNotSameAs(MemberlistConfig.lan("b").encryption().keyring());
	}

	@ParameterizedTest
	@MethodSource
	void aNegativeNumberOrDurationIsRejectedWithTheNameOfItsSetting(List<RecordComponent> path) {
		RecordComponent setting = path.get(path.size() - 1);
		Object negative = NEGATIVE.get(setting.getType());
		ClusterConfig config = (ClusterConfig) replace(ClusterConfig.of(MemberlistConfig.lan("a")), path, negative);
		TransportFactory transports = InternalSimulation.of(Simulation.create(1)).transportFactory();
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> {
			InternalMemberlist.create(config.memberlist(), Delegates.none(), transports);
			InternalCluster.create(config, transports);
		})
			.withMessageContaining(negative.toString())
			.satisfies((ex) -> assertThat(ex.setting().replace("-", ""))
				.endsWithIgnoringCase(RENAMED.getOrDefault(setting.getName(), setting.getName())));
	}

	static Stream<List<RecordComponent>> aNegativeNumberOrDurationIsRejectedWithTheNameOfItsSetting() {
		return numbers(ClusterConfig.of(MemberlistConfig.lan("a")), ClusterConfig.class, List.of());
	}

	/** Returns the paths to all settings that are numbers or times. */
	private static Stream<List<RecordComponent>> numbers(Object value, Class<?> type, List<RecordComponent> path) {
		if (!(value instanceof Record group)) {
			return NEGATIVE.containsKey(type) ? Stream.of(path) : Stream.empty();
		}
		return Stream.of(group.getClass().getRecordComponents())
			.flatMap((next) -> numbers(value(next, group), next.getType(),
					Stream.concat(path.stream(), Stream.of(next)).toList()));
	}

	private static Object replace(Object config, List<RecordComponent> path, Object replacement) {
		if (path.isEmpty()) {
			return replacement;
		}
		Object[] values = Stream.of(config.getClass().getRecordComponents()).map((component) -> {
			Object value = value(component, (Record) config);
			return component.getName().equals(path.get(0).getName())
					? replace(value, path.subList(1, path.size()), replacement) : value;
		}).toArray();
		try {
			return config.getClass().getConstructors()[0].newInstance(values);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	static Stream<Record> aWitherChangesOnlyItsOwnSetting() {
		return Stream
			.concat(groups((Record) MemberlistConfig.lan("a")),
					groups((Record) ClusterConfig.of(MemberlistConfig.lan("a"))))
			.distinct();
	}

	private static Stream<Record> groups(Record config) {
		Stream<Record> nested = Stream.of(config.getClass().getRecordComponents())
			.map((component) -> value(component, config))
			.filter((value) -> value instanceof Record)
			.flatMap((value) -> groups((Record) value));
		return Stream.concat(Stream.of(config), nested);
	}

	private static Record with(Record config, RecordComponent component) throws ReflectiveOperationException {
		String name = component.getName();
		String wither = "with" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
		if (value(component, config) instanceof Record) {
			UnaryOperator<Record> change = (group) -> {
				try {
					return with(group, group.getClass().getRecordComponents()[0]);
				}
				catch (ReflectiveOperationException ex) {
					throw new IllegalStateException(ex);
				}
			};
			return (Record) config.getClass().getMethod(wither, UnaryOperator.class).invoke(config, change);
		}
		Method method = config.getClass().getMethod(wither, component.getType());
		return (Record) method.invoke(config, another(component.getType(), value(component, config)));
	}

	private static Object another(Class<?> type, Object value) throws ReflectiveOperationException {
		if (type == boolean.class) {
			return !((Boolean) value);
		}
		if (type == int.class) {
			return (Integer) value + 1;
		}
		if (type == long.class || type == Long.class) {
			return (value != null) ? (Long) value + 1 : 1L;
		}
		if (type == Duration.class) {
			return ((Duration) value).plusSeconds(1);
		}
		if (type.isEnum()) {
			return Stream.of(type.getEnumConstants()).filter((constant) -> constant != value).findFirst().orElseThrow();
		}
		if (type == TlsEngines.class) {
			return (TlsEngines) (peer) -> {
				throw new IllegalStateException("no engine");
			};
		}
		Map<Class<?>, Object> others = Map.of(String.class, "other", byte[].class, new byte[] { 1 }, InetAddress.class,
				InetAddress.getLoopbackAddress(), Set.class, Set.of("other"), List.class,
				List.of(CidrBlock.parse("10.0.0.0/8")), Keyring.class, Keyring.of(List.of(new byte[16])),
				SeedProvider.class, (SeedProvider) List::of, Map.class, Map.of("other", "value"), Path.class,
				Path.of("other"), ReconnectTimeoutOverride.class, (ReconnectTimeoutOverride) (member, usual) -> usual);
		return Objects.requireNonNull(others.get(type), () -> "no other value of " + type);
	}

	private static Object value(RecordComponent component, Record config) {
		try {
			return component.getAccessor().invoke(config);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
