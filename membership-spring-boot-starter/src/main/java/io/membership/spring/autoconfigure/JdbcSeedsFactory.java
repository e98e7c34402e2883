package io.membership.spring.autoconfigure;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.membership.ConfigException;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.SettingRules;
import io.membership.spring.internal.jdbc.JdbcSeeds;
import io.membership.spring.internal.jdbc.SeedSchema;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.SeedsProperties;
import io.membership.spring.internal.spi.SeedProviderFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Maps the properties under {@code seeds.jdbc} to a seed provider. Looks the
 * {@link DataSource} up after all beans exist, so it may itself depend on the member.
 */
final class JdbcSeedsFactory implements SeedProviderFactory, SmartInitializingSingleton, AopInfrastructureBean {

	private static final String DATA_SOURCE_BEAN_NAME = "membershipDataSource";

	private static final Duration MIN_EXPIRY = Duration.ofSeconds(3);

	private final ApplicationContext context;

	private final MembershipProperties properties;

	private final Supplier<DataSource> dataSource = SingletonSupplier.of(this::findDataSource);

	JdbcSeedsFactory(ApplicationContext context, MembershipProperties properties) {
		this.context = context;
		this.properties = properties;
	}

	@Override
	public @Nullable AnnouncingSeedProvider create() {
		SeedsProperties.Jdbc jdbc = this.properties.seeds().jdbc();
		if (!jdbc.enabled()) {
			return null;
		}
		validateProperties(jdbc);
		Predicate<String> initializes = switch (jdbc.initializeSchema()) {
			case ALWAYS -> (url) -> true;
			case EMBEDDED -> SeedSchema::isEmbedded;
			case NEVER -> (url) -> false;
		};
		String label = this.properties.clusterName();
		return new JdbcSeeds(this.dataSource,
				new SeedSchema(jdbc.tableName(), jdbc.schema(), jdbc.platform(), initializes, this.context),
				StringUtils.hasText(label) ? label : "default", jdbc.expiry());
	}

	private void validateProperties(SeedsProperties.Jdbc jdbc) {
		if (!ClassUtils.isPresent("org.springframework.jdbc.datasource.init.ScriptUtils",
				this.context.getClassLoader())) {
			throw new ConfigException("seeds.jdbc.enabled", "it requires spring-jdbc, which is not on the class path.",
					"Add the dependency org.springframework.boot:spring-boot-starter-jdbc.");
		}
		if (!jdbc.tableName().matches("\\w+(\\.\\w+){0,2}")) {
			throw new ConfigException("seeds.jdbc.table-name", "'" + jdbc.tableName() + "' is not a table name.",
					"Use letters, digits and underscores, optionally after a schema and a dot.");
		}
		if (jdbc.expiry().compareTo(MIN_EXPIRY) < 0) {
			throw new ConfigException("seeds.jdbc.expiry", jdbc.expiry() + " is too short.", "Set it to 3s or more.");
		}
		SettingRules.requirePositive("seeds.jdbc.expiry", jdbc.expiry());
		String script = jdbc.schema().replace("@@platform@@", Objects.toString(jdbc.platform(), ""));
		boolean platformUnknown = jdbc.schema().contains("@@platform@@") && !StringUtils.hasText(jdbc.platform());
		if (!platformUnknown && jdbc.initializeSchema() != SeedsProperties.InitializeSchema.NEVER
				&& !this.context.getResource(script).exists()) {
			throw new ConfigException("seeds.jdbc.schema", "there is no script at " + script + ".",
					"Correct the location or seeds.jdbc.platform.");
		}
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.properties.seeds().jdbc().enabled()) {
			// Look up the DataSource now, so that a missing one fails the startup.
			Objects.requireNonNull(this.dataSource.get());
		}
	}

	private DataSource findDataSource() {
		DataSource found = this.context.containsBean(DATA_SOURCE_BEAN_NAME)
				? this.context.getBean(DATA_SOURCE_BEAN_NAME, DataSource.class)
				: this.context.getBeanProvider(DataSource.class).getIfUnique();
		if (found == null) {
			throw new ConfigException("seeds.jdbc.enabled",
					"it requires a DataSource, and the application has none, or several of which none is primary.",
					"Set spring.datasource.url, or name the DataSource bean to use '" + DATA_SOURCE_BEAN_NAME + "'.");
		}
		return found;
	}

	/** Includes the scripts in a native image. */
	static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern("io/membership/jdbc/schema-*.sql");
		}

	}

}
