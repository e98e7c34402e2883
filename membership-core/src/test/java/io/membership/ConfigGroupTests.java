package io.membership;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.ReconnectTimeoutOverride;
import io.membership.gossip.CidrBlock;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.SeedProvider;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Rules that hold for every setting. */
class ConfigGroupTests {

	private static final Map<Class<?>, Object> NEGATIVE = Map.of(int.class, -7, long.class, -7L, Duration.class,
			Duration.ofSeconds(-7));

	/** Settings whose property has another name. */
	private static final Map<String, String> RENAMED = Map.of("protocolVersion", "serf", "eventQueueCapacity",
			"queueCapacity");

	@ParameterizedTest
	@MethodSource
	void aWitherChangesOnlyItsOwnSetting(Object config) {
		for (Method setting : settings(config)) {
			Object changed = withAnother(config, setting);
			for (Method other : settings(config)) {
				boolean same = Objects.deepEquals(value(other, changed), value(other, config));
				assertThat(same).as("%s after a change of %s", other, setting.getName())
					.isEqualTo(!other.getName().equals(setting.getName()));
			}
		}
	}

	@Test
	void everyCollectionAndArrayIsCopied() {
		List<String> list = new ArrayList<>(List.of("a"));
		Set<String> set = new HashSet<>(list);
		Map<String, String> map = new HashMap<>(Map.of("a", "b"));
		Map<Class<?>, Object> mutable = Map.of(List.class, list, Set.class, set, Map.class, map, byte[].class,
				new byte[] { 1 });
		assertThat(groups(ClusterConfig.of(MemberlistConfig.lan("a")))).hasSizeGreaterThan(1).allSatisfy((group) -> {
			for (Method setting : settings(group)) {
				Object given = mutable.get(setting.getReturnType());
				if (given != null) {
					assertThat(value(setting, with(group, setting, (before) -> given))).as("%s", setting)
						.isEqualTo(given)
						.isNotSameAs(given);
				}
			}
		});
	}

	@Test
	void toStringOmitsTheMetadata() {
		MemberlistConfig config = MemberlistConfig.lan("a");
		assertThat(config.withMetadata(new byte[] { 1 })).hasToString(config.withMetadata(new byte[] { 2 }).toString());
	}

	@Test
	void presetsDoNotShareAKeyring() {
		assertThat(MemberlistConfig.lan("a").encryption().keyring())
			.isNotSameAs(MemberlistConfig.lan("b").encryption().keyring());
	}

	@ParameterizedTest
	@MethodSource
	void aNegativeNumberOrDurationIsRejectedWithTheNameOfItsSetting(List<Method> path) {
		Method setting = path.get(path.size() - 1);
		Object negative = NEGATIVE.get(setting.getReturnType());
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

	static Stream<List<Method>> aNegativeNumberOrDurationIsRejectedWithTheNameOfItsSetting() {
		return numbers(ClusterConfig.of(MemberlistConfig.lan("a")), ClusterConfig.class, List.of());
	}

	/** Returns the paths to all settings that are numbers or times. */
	private static Stream<List<Method>> numbers(Object value, Class<?> type, List<Method> path) {
		if (!isGroup(value)) {
			return NEGATIVE.containsKey(type) ? Stream.of(path) : Stream.empty();
		}
		return settings(value).stream()
			.flatMap((next) -> numbers(value(next, value), next.getReturnType(),
					Stream.concat(path.stream(), Stream.of(next)).toList()));
	}

	private static Object replace(Object config, List<Method> path, Object replacement) {
		return path.isEmpty() ? replacement
				: with(config, path.get(0), (value) -> replace(value, path.subList(1, path.size()), replacement));
	}

	static Stream<Object> aWitherChangesOnlyItsOwnSetting() {
		return Stream.concat(groups(MemberlistConfig.lan("a")), groups(ClusterConfig.of(MemberlistConfig.lan("a"))))
			.distinct();
	}

	private static Stream<Object> groups(Object config) {
		Stream<Object> nested = settings(config).stream()
			.map((setting) -> value(setting, config))
			.filter(ConfigGroupTests::isGroup)
			.flatMap((value) -> groups(value));
		return Stream.concat(Stream.of(config), nested);
	}

	private static Object withAnother(Object config, Method setting) {
		return with(config, setting, (value) -> isGroup(value) ? withAnother(value, settings(value).get(0))
				: another(setting.getReturnType(), value));
	}

	private static Object with(Object config, Method setting, UnaryOperator<Object> change) {
		String name = setting.getName();
		String wither = "with" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
		Class<?> api = setting.getDeclaringClass();
		Object value = value(setting, config);
		try {
			return isGroup(value) ? api.getMethod(wither, UnaryOperator.class).invoke(config, change)
					: api.getMethod(wither, setting.getReturnType()).invoke(config, change.apply(value));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Object another(Class<?> type, Object value) {
		if (type == boolean.class) {
			return !((Boolean) value);
		}
		if (type == Boolean.class) {
			return value == null;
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

	private static boolean isGroup(Object value) {
		return value != null && value.getClass().getPackageName().endsWith(".internal.config");
	}

	/** Returns the accessors that the API declares for a group. */
	private static List<Method> settings(Object group) {
		return Stream.of(group.getClass().getSuperclass().getInterfaces()[0].getMethods())
			.filter((method) -> Modifier.isAbstract(method.getModifiers()) && method.getParameterCount() == 0
					&& method.getReturnType() != void.class)
			.sorted(Comparator.comparing(Method::getName))
			.toList();
	}

	private static Object value(Method setting, Object config) {
		try {
			return setting.invoke(config);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
