package io.membership.spring.autoconfigure.discovery;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDiscovery;
import io.membership.cluster.Cluster;
import io.membership.spring.autoconfigure.ClusterBeans;
import io.membership.spring.autoconfigure.ClusterRuntime;
import io.membership.spring.discovery.ApplicationService;
import io.membership.spring.discovery.LocalServiceRegistrar;
import io.membership.spring.discovery.RegistrationSettings;
import io.membership.spring.discovery.ServiceDiscoveryLifecycle;
import io.membership.spring.discovery.ServiceRegistrationLifecycle;
import io.membership.spring.discovery.WebServerPorts;
import io.membership.spring.event.ServiceEventPublisher;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Defines the beans of service discovery for each cluster under
 * {@code membership.clusters} that has properties under {@code services}. There the
 * application is registered, too.
 */
final class AdditionalServiceBeans implements ImportBeanDefinitionRegistrar {

	private static final boolean WEB_SERVER = ClassUtils.isPresent(
			"org.springframework.boot.web.server.context.WebServerInitializedEvent",
			AdditionalServiceBeans.class.getClassLoader());

	private final Environment environment;

	AdditionalServiceBeans(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
		Map<String, Services> services = ClusterBeans.properties(this.environment, Services.class);
		for (ClusterBeans beans : ClusterBeans.all(registry)) {
			Services own = services.get(beans.cluster());
			if (beans.isPrimary() || own == null || own.services() == null || !own.services().enabled()) {
				continue;
			}
			for (String method : List.of("runtime", "discovery", "catalog", "local", "events", "lifecycle")) {
				beans.define(AdditionalServiceBeans.class, method);
			}
			if (own.services().registration().enabled()) {
				beans.define(AdditionalServiceBeans.class, "application");
				beans.define(AdditionalServiceBeans.class, "registration");
				if (WEB_SERVER) {
					beans.define(WebServerConfiguration.class, "ports");
				}
			}
		}
	}

	static CatalogRuntime runtime(String name, ClusterRuntime runtime, Environment environment) {
		Cluster cluster = runtime.cluster();
		// the member may have the same name, and use the same Consul agent, in each
		// cluster
		ServiceDiscovery discovery = ClusterBeans.configure(name, () -> ServiceDiscovery.create(cluster,
				CatalogConfigMapper.map(properties(environment, name), () -> cluster.name() + "." + name)));
		return new CatalogRuntime(name, discovery, discovery::local);
	}

	static ServiceDiscovery discovery(CatalogRuntime runtime) {
		return runtime.discovery();
	}

	static ServiceCatalog catalog(CatalogRuntime runtime) {
		return runtime.discovery().catalog();
	}

	static LocalServices local(CatalogRuntime runtime) {
		return runtime.discovery().local();
	}

	static ServiceEventPublisher events(String name, ApplicationContext context) {
		return new ServiceEventPublisher(context, name);
	}

	static ServiceDiscoveryLifecycle lifecycle(CatalogRuntime runtime, ServiceEventPublisher events,
			ClusterRuntime member) {
		return new ServiceDiscoveryLifecycle(runtime.discovery(), events, member.node(),
				member.properties().waitForJoin());
	}

	static ApplicationService application(String name, ClusterRuntime runtime, Environment environment) {
		Supplier<RegistrationSettings> settings = () -> RegistrationSettingsMapper
			.map(properties(environment, name).registration(), environment, runtime.cluster().config());
		return ClusterBeans.configure(name, () -> new ApplicationService(settings.get(), settings));
	}

	static ServiceRegistrationLifecycle registration(ApplicationService service, LocalServices services,
			ClusterRuntime runtime) {
		return new ServiceRegistrationLifecycle(service, new LocalServiceRegistrar(services), services,
				runtime.node().memberlist());
	}

	private static MembershipServicesProperties properties(Environment environment, String name) {
		Services own = ClusterBeans.properties(environment, Services.class).get(name);
		if (own == null || own.services() == null) {
			throw new IllegalStateException("no properties under membership.clusters." + name + ".services");
		}
		return own.services();
	}

	/**
	 * The properties of a cluster that {@code MembershipProperties} does not have.
	 *
	 * @param services its service discovery; {@code null} if none is asked for
	 */
	record Services(@Nullable MembershipServicesProperties services) {

	}

	/** Separate, because an application without a web server may lack the module. */
	static final class WebServerConfiguration {

		private WebServerConfiguration() {
		}

		static WebServerPorts ports(ApplicationService service) {
			return new WebServerPorts(service);
		}

	}

	/** Registers the properties, which are bound without a bean. */
	static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			BindableRuntimeHintsRegistrar.forTypes(Services.class).registerHints(hints, classLoader);
		}

	}

}
