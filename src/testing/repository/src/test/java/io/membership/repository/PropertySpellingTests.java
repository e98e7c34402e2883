package io.membership.repository;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.catalog.LocalServices;
import io.membership.channel.internal.properties.MapsProperties;
import io.membership.cluster.Cluster;
import io.membership.repository.ConfigurationMetadata.Property;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Takes every boolean, duration, list and map property of all modules through the ways in
 * which people write values.
 */
@Tag("ci")
class PropertySpellingTests {

	private static final List<UnaryOperator<String>> PADDINGS = List.of((text) -> text, (text) -> text + " ",
			(text) -> text + "\r", (text) -> " \t" + text + " \r\n");

	/** These need a database, a key, a certificate, a file or another member. */
	private static final Set<String> NOT_ENABLED_ALONE = Set.of("membership.seeds.jdbc.enabled",
			"membership.encryption.required", "membership.ssl.verify-address", "membership.fail-fast",
			"membership.snapshot.rejoin-after-leave");

	private static List<Class<?>> propertyClasses;

	private static List<ConfigurationPropertiesBindHandlerAdvisor> advisors;

	private static Set<String> beansOfCleanSettings;

	@BeforeAll
	static void startWithCleanSettings() {
		application(Format.PROPERTIES, "true", "").run((context) -> {
			beansOfCleanSettings = new TreeSet<>(List.of(context.getBeanDefinitionNames()));
			advisors = context.getBeanProvider(ConfigurationPropertiesBindHandlerAdvisor.class).stream().toList();
			propertyClasses = context.getBeansWithAnnotation(ConfigurationProperties.class)
				.values()
				.stream()
				.<Class<?>>map(Object::getClass)
				.filter((type) -> prefix(type).startsWith("membership"))
				.collect(Collectors.toCollection(ArrayList::new));
			// This one is bound without becoming a bean.
			propertyClasses.add(MapsProperties.class);
		});
	}

	/** Sets all properties of a type at once, because binding a record takes long. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Boolean  |       | true    | true;TRUE;Yes;on;1
			Boolean  |       | false   | false;False;NO;off;0
			Duration |       | 7s      | 7s;7S;pt7s;7000ms
			Duration |       | 0s      | 0
			Map      | .zone | Eu 1    | Eu 1
			List,Set |       | One,two | One,two;One , two;One,,two,
			List,Set | [0]   | One     | One
			List,Set |       | ''      | ''
			""")
	void everySpellingBindsLikeTheCleanValue(String types, String suffix, String clean, String spellings) {
		List<String> names = names(types).map((name) -> name + Objects.toString(suffix, ""))
			// A blank key is rejected instead of dropped.
			.filter((name) -> !name.equals("membership.encryption.keys"))
			.toList();
		List<Object> expected = bind(Format.PROPERTIES, names, clean);
		assertThat(names).isNotEmpty();
		String[] texts = spellings.split(";", -1);
		for (Format format : Format.values()) {
			for (int i = 0; i < Math.max(texts.length, PADDINGS.size()); i++) {
				String value = PADDINGS.get((i + format.ordinal() * 3) % PADDINGS.size())
					.apply(texts[i % texts.length]);
				assertThat(bind(format, names, value)).as("'%s' as %s", value, format).isEqualTo(expected);
			}
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Boolean  | ture      | ture
			Duration | 1         | Write 1s for seconds, or 1ms
			Duration | '99 '     | Write 99s for seconds, or 99ms
			""")
	void anInvalidValueIsRejectedWithThePropertyAndTheCause(String type, String value, String cause) {
		List<String> names = names(type).toList();
		assertThat(names).isNotEmpty();
		for (int i = 0; i < names.size(); i++) {
			Format format = Format.values()[i % Format.values().length];
			String name = names.get(i);
			assertThatException().as("%s as %s", name, format)
				.isThrownBy(() -> bind(format, List.of(name), value))
				.withMessageContaining(name)
				.havingRootCause()
				.withMessageContaining(cause);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "lan", "wan", "local" })
	void aBareNumberMeansMillisecondsUnlessTheDefaultIsAMinuteOrMore(String profile) throws IOException {
		// DocumentationTests compares this table with the defaults of each profile.
		Matcher row = Pattern.compile("(?m)^\\| `(membership[^`]+)` \\| duration \\| ([^|]*)\\|")
			.matcher(Files
				.readString(Path.of(System.getProperty("basedir", "."), "../../docs/reference/properties.md")));
		List<String> all = names("Duration").collect(Collectors.toCollection(ArrayList::new));
		for (int i = 0; row.find(); i++) {
			String name = row.group(1);
			String[] defaults = row.group(2).replaceAll("[` ]", "").split("/");
			String value = defaults[List.of("lan", "wan", "local").indexOf(profile) % defaults.length];
			Format format = Format.values()[i % Format.values().length];
			Function<String, Object> bind = (text) -> bind(
					format.load(Map.of(name, text, "membership.profile", profile)), List.of(name));
			if (!value.isEmpty() && DurationStyle.detectAndParse(value).toMinutes() > 0) {
				assertThatException().as(name)
					.isThrownBy(() -> bind.apply("3600"))
					.havingRootCause()
					.withMessageContainingAll(name.replace("membership.", ""), "'3600' has no unit", "3600s");
			}
			else {
				assertThat(bind.apply("100")).as(name).isEqualTo(bind.apply("100ms"));
			}
			all.remove(name);
		}
		assertThat(all).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(quoteCharacter = '`', textBlock = """
			maps.scope, ""
			jobs.scope, ''
			jobs.scope, "shop"
			remote-events.cache-scope, 'shop'
			""")
	void aQuotedScopeFailsTheStartup(String name, String value) {
		application(Format.PROPERTIES, "true", "").withPropertyValues("membership." + name + "=" + value)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("Invalid " + name + ": The value " + value + " includes the quotes")
				.hasStackTraceContaining("Remove them"));
	}

	@Test
	void aScopeMayBeEmptyOrContainAQuote() {
		application(Format.YAML, "true", "")
			.withPropertyValues("membership.maps.scope=", "membership.jobs.scope=ann's",
					"spring.application.name=\"shop\"")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void aSwitchCanBeANumberInYaml() {
		application(Format.YAML, "0", "")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(Cluster.class));
	}

	@ParameterizedTest
	@EnumSource
	void theMemberAndTheModulesUseTheCleanValues(Format format) {
		application(format, "Yes", " \r").run((context) -> {
			assertThat(context.getBeanDefinitionNames()).containsExactlyInAnyOrderElementsOf(beansOfCleanSettings);
			Cluster cluster = context.getBean(Cluster.class);
			assertThat(cluster.members().get(0).tags()).containsEntry("zone", "eu-1");
			assertThat(cluster.config().memberlist().probe().interval()).isEqualTo(Duration.ofSeconds(7));
			assertThat(context.getBean(LocalServices.class).services()).singleElement().satisfies((service) -> {
				assertThat(service.service().metadata()).containsEntry("env", "staging");
				assertThat(service.service().tags()).containsExactly("blue");
			});
		});
	}

	@Test
	void aSwitchThatIsNotABooleanFailsTheStartupWithItsName() {
		application(Format.VARIABLE, "ture", "")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("'membership.enabled'"));
	}

	@Test
	void theApplicationsOwnPropertiesAreBoundAsWritten() {
		PropertySource<?> source = Format.YAML
			.load(Map.of("membership.greeting", "Hello,  ", "membership.trial", "30"));
		assertThat(bind(source, Plan.class)).isEqualTo(new Plan(Duration.ofDays(30), "Hello,  "));
	}

	@Test
	void aPathIsStrippedToo() {
		List<String> names = names("Path").toList();
		assertThat(bind(Format.VARIABLE, names, "file \r")).isEqualTo(bind(Format.PROPERTIES, names, "file"));
	}

	/** Returns the names of the properties that have one of these simple type names. */
	private static Stream<String> names(String types) {
		return ConfigurationMetadata.properties()
			.stream()
			.filter(Property::isOurs)
			.filter((property) -> property.type().matches("java[a-z.]+(" + types.replace(',', '|') + ")(<.*)?"))
			.map(Property::name)
			// The test starter reads this one before there is a context.
			.filter((name) -> !name.equals("membership.test.defaults"));
	}

	/** Binds the records of these properties as the application context does. */
	private static List<Object> bind(Format format, List<String> names, String value) {
		return bind(format.load(names.stream().collect(Collectors.toMap((name) -> name, (name) -> value))), names);
	}

	private static List<Object> bind(PropertySource<?> source, List<String> names) {
		return propertyClasses.stream()
			.filter((type) -> names.stream().anyMatch((name) -> name.startsWith(prefix(type))))
			.map((type) -> bind(source, type))
			.toList();
	}

	private static Object bind(PropertySource<?> source, Class<?> type) {
		BindHandler handler = BindHandler.DEFAULT;
		for (ConfigurationPropertiesBindHandlerAdvisor advisor : advisors) {
			handler = advisor.apply(handler);
		}
		return new Binder(ConfigurationPropertySources.from(source)).bindOrCreate(prefix(type), Bindable.of(type),
				handler);
	}

	private static String prefix(Class<?> type) {
		return type.getAnnotation(ConfigurationProperties.class).value();
	}

	/** An application with all modules and all switches on. */
	private static ApplicationContextRunner application(Format format, String on, String padding) {
		Map<String, String> values = new LinkedHashMap<>(Map.of("membership.bind-address", "127.0.0.1",
				"membership.bind-port", "0", "membership.cluster-name", "spelling", "membership.rpc.address",
				"127.0.0.1:0", "membership.probe.interval", "7S", "membership.tags.zone", "eu-1",
				"membership.services.registration.port", "8080", "membership.services.registration.metadata.env",
				"staging", "membership.services.registration.tags[0]", "blue"));
		names("Boolean").filter((name) -> !NOT_ENABLED_ALONE.contains(name)).forEach((name) -> values.put(name, on));
		values.replaceAll((name, value) -> value + padding);
		return new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withInitializer((context) -> context.getEnvironment().getPropertySources().addFirst(format.load(values)));
	}

	@EnableAutoConfiguration
	static class Application {

	}

	@ConfigurationProperties("membership")
	record Plan(@DurationUnit(ChronoUnit.DAYS) Duration trial, String greeting) {
	}

	enum Format {

		PROPERTIES, YAML, VARIABLE;

		PropertySource<?> load(Map<String, String> values) {
			return switch (this) {
				case PROPERTIES ->
					read(new PropertiesPropertySourceLoader(), values, (name, value) -> name + "=" + escape(value));
				// YAML converts an unquoted word or number itself.
				case YAML -> read(new YamlPropertySourceLoader(), values, (name, value) -> "\"" + name + "\": "
						+ (value.matches("\\w+ ?") ? value : "\"" + escape(value) + "\""));
				case VARIABLE -> new SystemEnvironmentPropertySource("test-systemEnvironment", values.keySet()
					.stream()
					.collect(Collectors.toMap(
							(name) -> name.replaceAll("[-\\]]", "").replaceAll("[.\\[]", "_").toUpperCase(Locale.ROOT),
							values::get)));
			};
		}

		private static String escape(String value) {
			return value.replace("\t", "\\t").replace("\r", "\\r").replace("\n", "\\n");
		}

		private static PropertySource<?> read(PropertySourceLoader loader, Map<String, String> values,
				BinaryOperator<String> line) {
			StringBuilder file = new StringBuilder();
			values.forEach((name, value) -> file.append(line.apply(name, value)).append("\r\n"));
			try {
				return loader.load("file", new ByteArrayResource(file.toString().getBytes(StandardCharsets.UTF_8)))
					.get(0);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
