package io.membership.test;

import java.lang.reflect.Method;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

import javax.sql.DataSource;

import io.membership.spring.autoconfigure.MemberlistConfigCustomizer;
import io.membership.testing.Ports;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What instances cannot share either is separate, or fails with a clear message. */
class InstanceResourcesTests {

	@TempDir
	static Path folder;

	@Test
	@Tag("ci")
	void anInstanceHasSeparatePortsAndFilesSharesTheDatabaseAndClosesWithTheTestContext() throws Exception {
		Files.writeString(folder.resolve("keyring"),
				"[\"" + Base64.getEncoder().encodeToString("0123456789abcdef".getBytes()) + "\"]");
		TestContext test = new TestContextManager(FixedResources.class).getTestContext();
		ApplicationContext application = test.getApplicationContext();
		TestCluster cluster = application.getBean(TestCluster.class);
		TestMember instance = cluster.member("instance-1");
		Path snapshot = Path.of(instance.getBean(Environment.class).getProperty("membership.snapshot.path"));
		try {
			assertThat(application.getBean(ClusterEvents.class)).containsInOrder("service shop registered",
					"service shop registered");
			cluster.reset();
			assertThat(cluster.otherMembers()).containsExactly(instance);
			for (String port : List.of("local.server.port", "local.management.port")) {
				assertThat(instance.getBean(Environment.class).getProperty(port)).isNotNull()
					.isNotEqualTo(application.getEnvironment().getProperty(port));
			}
			assertThat(snapshot).isNotEqualTo(folder.resolve("snapshot"));
			eventually(() -> assertThat(snapshot).exists());
			assertThat(snapshot.resolveSibling("keyring")).exists();
			assertThat(instance.getBean(DataSource.class).unwrap(DataSource.class))
				.isSameAs(application.getBean(DataSource.class));
			instance.crash();
			assertThat(application.getBean(ClusterEvents.class)).containsFailed("instance-1")
				.doesNotContain("service shop deregistered");
			instance.restart();
			cluster.awaitAgreement();
			assertThat(Database.server.calls).containsExactly("start");
		}
		finally {
			test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		}
		assertThat(instance.isRunning()).isFalse();
		assertThat(snapshot.getParent()).doesNotExist();
	}

	@Test
	@Tag("ci")
	void aBeanThatCannotExistTwiceFailsWithItsCause() {
		assertThatFirstUseFails(ExclusiveResource.class, "Could not start instance-1", "exclusive resource",
				"the port is taken");
	}

	@Test
	@Tag("ci")
	void aCacheFromAStaticFieldIsRefused() {
		assertThatFirstUseFails(SharedCache.class, "share the cache 'prices' of the bean 'cacheManager'",
				"static field");
	}

	@Test
	@Tag("ci")
	void concurrentClassesThatShareAContextTakeTurns() throws Exception {
		TestContextManager first = new TestContextManager(Concurrent.class);
		TestContextManager second = new TestContextManager(Concurrent.class);
		Method method = Object.class.getMethod("toString");
		Object test = new Concurrent();
		TestCluster cluster = first.getTestContext().getApplicationContext().getBean(TestCluster.class);
		first.beforeTestMethod(test, method);
		cluster.member("instance-1").crash();
		FutureTask<Boolean> other = new FutureTask<>(() -> {
			second.beforeTestMethod(test, method);
			boolean running = cluster.member("instance-1").isRunning();
			second.afterTestMethod(test, method, null);
			return running;
		});
		Thread thread = Thread.ofPlatform().start(other);
		try {
			eventually(() -> assertThat(other.isDone() || ((ReentrantLock) cluster.turn()).hasQueuedThread(thread))
				.isTrue());
			assertThat(cluster.member("instance-1").isRunning()).isFalse();
		}
		finally {
			first.afterTestMethod(test, method, null);
			thread.join();
			first.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		}
		assertThat(other.get()).isTrue();
	}

	@Test
	@Tag("ci")
	void memberlistsProtocolIsRefused() {
		assertThatThrownBy(new TestContextManager(Memberlist.class).getTestContext()::getApplicationContext).rootCause()
			.hasMessageContaining("requires membership.protocol=serf");
	}

	@Test
	@Tag("ci")
	void aNameThatABeanFixesIsRefused() {
		assertThatFirstUseFails(FixedName.class, "Could not start instance-1", "membership.node-name");
	}

	@Test
	void aContextHierarchyIsRefused() {
		assertThatIllegalStateException().isThrownBy(() -> new TestContextManager(Hierarchy.class))
			.withMessageContaining("instances = 1 and a @ContextHierarchy");
	}

	@Test
	void aNegativeNumberIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> new TestContextManager(Negative.class))
			.withMessageContaining("instances = -1; use 0 or more");
	}

	private static void assertThatFirstUseFails(Class<?> testClass, String... message) {
		TestContext test = new TestContextManager(testClass).getTestContext();
		try {
			assertThatIllegalStateException().isThrownBy(test.getApplicationContext().getBean(TestCluster.class)::reset)
				.withMessageContainingAll(message);
		}
		finally {
			test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		}
	}

	@MembershipTest(instances = 1, webEnvironment = WebEnvironment.DEFINED_PORT,
			properties = { "spring.application.name=shop", "server.address=127.0.0.1",
					"management.server.address=127.0.0.1", "spring.jmx.enabled=true",
					"spring.application.admin.enabled=true", "membership.rpc.enabled=true",
					"membership.node-name=fixed" })
	@Import(Database.class)
	static class FixedResources {

		@DynamicPropertySource
		static void properties(DynamicPropertyRegistry registry) {
			for (String name : List.of("server.port", "management.server.port", "membership.bind-port")) {
				int port = Ports.reserve();
				registry.add(name, () -> port);
			}
			int rpc = Ports.reserve();
			registry.add("membership.rpc.address", () -> "127.0.0.1:" + rpc);
			registry.add("membership.snapshot.path", () -> folder.resolve("snapshot").toString());
			registry.add("membership.encryption.keyring-file", () -> folder.resolve("keyring").toString());
		}

	}

	static class Database {

		static final Server server = new Server(new CopyOnWriteArrayList<>());

		@Bean
		DataSource dataSource() {
			return ProxyFactory.getProxy(DataSource.class,
					(MethodInterceptor) (call) -> ((ProxyMethodInvocation) call).getProxy());
		}

		@Bean(initMethod = "start")
		Server server() {
			return server;
		}

	}

	record Server(List<String> calls) implements AutoCloseable {

		void start() {
			this.calls.add("start");
		}

		@Override
		public void close() {
			this.calls.add("close");
		}

	}

	@MembershipTest(instances = 1, webEnvironment = WebEnvironment.RANDOM_PORT, properties = "server.address=127.0.0.1")
	@Import(Lock.class)
	static class ExclusiveResource {

	}

	static class Lock implements DisposableBean {

		private static final Semaphore permit = new Semaphore(1);

		Lock() throws BindException {
			if (!permit.tryAcquire()) {
				throw new BindException("the port is taken");
			}
		}

		@Override
		public void destroy() {
			permit.release();
		}

	}

	@MembershipTest(instances = 1, properties = "membership.protocol=memberlist")
	static class Memberlist {

	}

	@MembershipTest(instances = 1)
	@ContextHierarchy(@ContextConfiguration(classes = TestApplication.class))
	static class Hierarchy {

	}

	@MembershipTest(instances = 1)
	@Import(Renaming.class)
	static class FixedName {

	}

	static class Renaming {

		@Bean
		MemberlistConfigCustomizer name() {
			return (config) -> config.withName("orders-" + config.name());
		}

	}

	@MembershipTest(instances = 1)
	@Import(StaticCache.class)
	static class SharedCache {

	}

	static class StaticCache {

		private static final Cache prices = new ConcurrentMapCache("prices");

		@Bean
		CacheManager cacheManager() {
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(prices));
			return manager;
		}

	}

	@MembershipTest(instances = 1)
	static class Concurrent {

	}

	@MembershipTest(instances = -1)
	static class Negative {

	}

}
