package io.membership.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Semaphore;

import javax.sql.DataSource;

import io.membership.spring.autoconfigure.MemberlistConfigCustomizer;
import io.membership.testing.Ports;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.EmptyTargetSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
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
import org.springframework.util.Assert;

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
	void anInstanceHasSeparatePortsAndFilesSharesTheDatabaseAndClosesWithTheTestContext() throws IOException {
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
			assertThat(instance.getBean(DataSource.class)).isSameAs(application.getBean(DataSource.class));
			assertThat(instance.getBean(Environment.class).getProperty("spring.sql.init.mode")).isEqualTo("never");
			instance.crash();
			assertThat(application.getBean(ClusterEvents.class)).containsFailed("instance-1")
				.doesNotContain("service shop deregistered");
			instance.restart();
			cluster.awaitAgreement();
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
				"the lock is held");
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

		@Bean
		DataSource dataSource() {
			return ProxyFactory.getProxy(DataSource.class, EmptyTargetSource.INSTANCE);
		}

	}

	@MembershipTest(instances = 1, webEnvironment = WebEnvironment.RANDOM_PORT, properties = "server.address=127.0.0.1")
	@Import(Lock.class)
	static class ExclusiveResource {

	}

	static class Lock implements DisposableBean {

		private static final Semaphore permit = new Semaphore(1);

		Lock() {
			Assert.state(permit.tryAcquire(), "the lock is held");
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

	@MembershipTest(instances = -1)
	static class Negative {

	}

}
