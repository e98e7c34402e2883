package io.membership.instances;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import io.membership.test.TestMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.Container;
import org.testcontainers.containers.JdbcDatabaseContainer;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.utility.DockerImageName;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.testcontainers.context.ImportTestcontainers;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances use the application's containers. These are stubs, which need no Docker. */
@Tag("ci")
@DirtiesContext
@MembershipTest(instances = 1)
@ImportAutoConfiguration(ServiceConnectionAutoConfiguration.class)
@ImportTestcontainers(ContainerTests.Fields.class)
@Import(ContainerTests.Beans.class)
class ContainerTests {

	private static final List<String> calls = new CopyOnWriteArrayList<>();

	@Test
	void eachContainerStartsOnceAndOutlivesTheInstances(@Autowired TestCluster cluster, @Autowired Database database) {
		TestMember instance = cluster.member("instance-1");
		instance.crash();
		instance.restart();
		assertThat(instance.getBean(JdbcConnectionDetails.class).getJdbcUrl()).isEqualTo(database.getJdbcUrl());
		instance.stop();
		assertThat(calls).containsExactlyInAnyOrder("start database", "start imported", "start compose");
	}

	static class Fields {

		static final Container<?> imported = new Database("imported");

	}

	static class Beans {

		@Bean
		@Primary
		@ServiceConnection
		Database database() {
			return new Database("database");
		}

		@Bean
		Startable compose() {
			return new Startable() {

				@Override
				public void start() {
					calls.add("start compose");
				}

				@Override
				public void stop() {
					calls.add("stop compose");
				}

			};
		}

	}

	static class Database extends JdbcDatabaseContainer<Database> {

		private final String name;

		private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

		private volatile boolean running;

		Database(String name) {
			super(DockerImageName.parse(name));
			this.name = name;
		}

		@Override
		public void start() {
			if (!this.running) {
				calls.add("start " + this.name);
			}
			this.running = true;
		}

		@Override
		public void stop() {
			calls.add("stop " + this.name);
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public String getDockerImageName() {
			return this.name;
		}

		@Override
		public String getDriverClassName() {
			return "org.h2.Driver";
		}

		@Override
		public String getJdbcUrl() {
			return this.url;
		}

		@Override
		public String getUsername() {
			return "sa";
		}

		@Override
		public String getPassword() {
			return "";
		}

		@Override
		protected String getTestQueryString() {
			return "select 1";
		}

		/** The inherited method would ask Docker for the image. */
		@Override
		public String toString() {
			return this.name;
		}

	}

}
