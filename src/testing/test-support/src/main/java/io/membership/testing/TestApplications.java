package io.membership.testing;

import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * A JUnit extension that starts Spring Boot applications in the test's JVM.
 *
 * <pre>
 * &#64;RegisterExtension
 * private final TestApplications applications = TestApplications.of(Application.class);
 *
 * this.applications.start("a");
 * this.applications.start("b", "membership.tags.role=web"); // joins a
 * </pre>
 *
 * <p>
 * By default, an application has no web server, and its member binds a free loopback
 * port. Properties have the form {@code name=value} and are passed as command-line
 * arguments. If a name occurs more than once, the last value wins.
 * <p>
 * Applications are closed in reverse order after each test and its {@code @AfterEach}
 * methods. If the field is static or the test instance is shared, they are closed after
 * the class. The {@code with} methods return a copy with different settings that shares
 * its applications with the original, so a test can use them for a single start.
 */
public final class TestApplications implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

	private static final String NODE_NAME = "membership.node-name";

	private static final List<String> DEFAULTS = List.of("membership.bind-address=127.0.0.1", "membership.bind-port=0",
			"spring.main.banner-mode=off");

	private final Deque<ConfigurableApplicationContext> contexts;

	private final List<String> properties;

	private final Consumer<SpringApplicationBuilder> customizer;

	/**
	 * The test classes in progress that share the applications, including nested ones.
	 */
	private int openClasses;

	private TestApplications(Deque<ConfigurableApplicationContext> contexts, List<String> properties,
			Consumer<SpringApplicationBuilder> customizer) {
		this.contexts = contexts;
		this.properties = properties;
		this.customizer = customizer;
	}

	/** Creates the extension with the sources that all of its applications have. */
	public static TestApplications of(Class<?>... sources) {
		return new TestApplications(new ConcurrentLinkedDeque<>(), DEFAULTS,
				(builder) -> builder.sources(sources).web(WebApplicationType.NONE));
	}

	/** Returns a copy with additional properties. */
	public TestApplications withProperties(String... properties) {
		return new TestApplications(this.contexts,
				Stream.concat(this.properties.stream(), Stream.of(properties)).toList(), this.customizer);
	}

	/** Returns a copy with additional sources. */
	public TestApplications withSources(Class<?>... sources) {
		return withBuilder((builder) -> builder.sources(sources));
	}

	/** Returns a copy that starts a servlet web server on a free loopback port. */
	public TestApplications withWebServer() {
		return withProperties("server.address=127.0.0.1", "server.port=0")
			.withBuilder((builder) -> builder.web(WebApplicationType.SERVLET));
	}

	/** Returns a copy that initializes each context, for example to register beans. */
	public TestApplications withInitializer(ApplicationContextInitializer<GenericApplicationContext> initializer) {
		return withBuilder((builder) -> builder.initializers(initializer));
	}

	/** Returns a copy that starts child contexts of the given parent. */
	public TestApplications withParent(ConfigurableApplicationContext parent) {
		return withBuilder((builder) -> builder.parent(parent));
	}

	/** Returns a copy that customizes the builder of each application. */
	public TestApplications withBuilder(Consumer<SpringApplicationBuilder> customizer) {
		return new TestApplications(this.contexts, this.properties, this.customizer.andThen(customizer));
	}

	/**
	 * Starts a named member whose seed is the oldest running application, if there is
	 * one. The join may still be in progress when this method returns.
	 */
	public ConfigurableApplicationContext start(String name, String... properties) {
		String[] seed = running().stream().limit(1).map(TestApplications::joining).toArray(String[]::new);
		return withProperties(seed).startAlone(name, properties);
	}

	/** Starts a named member without adding a seed. */
	public ConfigurableApplicationContext startAlone(String name, String... properties) {
		return withProperties(NODE_NAME + "=" + name).run(properties);
	}

	/** Starts an application without adding a member name or a seed. */
	public ConfigurableApplicationContext run(String... properties) {
		// Spring Boot would combine repeated arguments into a list
		Map<String, String> arguments = new LinkedHashMap<>();
		for (String property : withProperties(properties).properties) {
			arguments.put(property.split("=", 2)[0], "--" + property);
		}
		SpringApplicationBuilder builder = new SpringApplicationBuilder();
		this.customizer.accept(builder);
		ConfigurableApplicationContext context = builder.run(arguments.values().toArray(String[]::new));
		this.contexts.add(context);
		return context;
	}

	/** Returns the applications that have not been closed, oldest first. */
	public List<ConfigurableApplicationContext> running() {
		return this.contexts.stream().filter(ConfigurableApplicationContext::isActive).toList();
	}

	/** Returns the oldest running application with the given member name. */
	public ConfigurableApplicationContext get(String name) {
		return running().stream()
			.filter((context) -> name.equals(context.getEnvironment().getProperty(NODE_NAME)))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("No running application is named '" + name + "'"));
	}

	/** Closes the applications now, for example before a server that they depend on. */
	public void closeAll() {
		while (!this.contexts.isEmpty()) {
			this.contexts.removeLast().close();
		}
	}

	@Override
	public void beforeAll(ExtensionContext context) {
		this.openClasses++;
	}

	@Override
	public void afterEach(ExtensionContext context) {
		if (this.openClasses == 0) {
			closeAll();
		}
	}

	@Override
	public void afterAll(ExtensionContext context) {
		this.openClasses--;
		afterEach(context);
	}

	/** Returns the property that makes the given application the seed. */
	public static String joining(ApplicationContext seed) {
		return "membership.join=" + address(seed);
	}

	/** Returns the port of an application's web server. */
	public static int httpPort(ApplicationContext context) {
		return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	/** Returns a client for an application's web server. */
	public static JsonApi http(ApplicationContext context) {
		return new JsonApi("http://127.0.0.1:" + httpPort(context));
	}

	/** Uses reflection, because the core's tests depend on this module. */
	private static String address(ApplicationContext context) {
		try {
			Class<?> memberlist = Class.forName("io.membership.gossip.Memberlist");
			Method localMember = memberlist.getMethod("localMember");
			Object member = localMember.invoke(context.getBean(memberlist));
			Object address = localMember.getReturnType().getMethod("address").invoke(member);
			return "127.0.0.1:" + ((InetSocketAddress) address).getPort();
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Cannot read the member address of " + context.getId(), ex);
		}
	}

}
