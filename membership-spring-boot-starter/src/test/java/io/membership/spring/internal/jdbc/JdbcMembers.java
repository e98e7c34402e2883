package io.membership.spring.internal.jdbc;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.gossip.Memberlist;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.metrics.ClusterMeters;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications in this JVM that know nothing of each other but a database. */
final class JdbcMembers implements AutoCloseable {

	private final List<AnnotationConfigApplicationContext> contexts = new CopyOnWriteArrayList<>();

	/** Prepares an application, which {@code refresh()} starts. */
	AnnotationConfigApplicationContext create(String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("membership.node-name=member-" + this.contexts.size(), "membership.bind-address=127.0.0.1",
					"membership.bind-port=0", "membership.profile=local", "membership.leave.on-shutdown=false",
					"membership.seeds.jdbc.enabled=true", "membership.encryption.required=false",
					"membership.seeds.retry.initial-delay=100ms", "membership.seeds.retry.max-delay=500ms",
					"membership.seeds.retry.interval=500ms")
			.and(properties)
			.applyTo(context);
		context.register(MembershipAutoConfiguration.class);
		this.contexts.add(context);
		return context;
	}

	AnnotationConfigApplicationContext create(DataSource dataSource, String... properties) {
		AnnotationConfigApplicationContext context = create(properties);
		context.getBeanFactory().registerSingleton("dataSource", dataSource);
		return context;
	}

	AnnotationConfigApplicationContext start(DataSource dataSource, String... properties) {
		AnnotationConfigApplicationContext context = create(dataSource, properties);
		context.refresh();
		return context;
	}

	static Memberlist member(ApplicationContext context) {
		return context.getBean(ClusterRuntime.class).node().memberlist();
	}

	static String address(ApplicationContext context) {
		return Addresses.format(member(context).localMember().address());
	}

	static double failures(ApplicationContext context) {
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		new ClusterMeters(context.getBean(ClusterRuntime.class).node(), Tags.empty()).bindTo(registry);
		return registry.get("membership.seeds.failures").functionCounter().count();
	}

	static void awaitCluster(List<? extends ApplicationContext> contexts) {
		Consumer<ApplicationContext> seesAll = (context) -> assertThat(member(context).count(MemberStatus.ALIVE))
			.isEqualTo(contexts.size());
		eventually(() -> contexts.forEach(seesAll));
	}

	@Override
	public void close() {
		this.contexts.forEach(AnnotationConfigApplicationContext::close);
	}

}
