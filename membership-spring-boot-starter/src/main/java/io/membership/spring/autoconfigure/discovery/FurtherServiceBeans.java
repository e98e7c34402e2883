package io.membership.spring.autoconfigure.discovery;

import java.util.Map;

import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDiscovery;
import io.membership.cluster.Cluster;
import io.membership.spring.LocalNodes;
import io.membership.spring.autoconfigure.FurtherBeans;
import io.membership.spring.autoconfigure.Own;
import io.membership.spring.discovery.ApplicationService;
import io.membership.spring.discovery.LocalServiceRegistrar;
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
final class FurtherServiceBeans implements ImportBeanDefinitionRegistrar {

	private static final boolean WEB_SERVER = ClassUtils.isPresent(
			"org.springframework.boot.web.server.context.WebServerInitializedEvent",
			FurtherServiceBeans.class.getClassLoader());

	private final Environment environment;

	FurtherServiceBeans(Environment environment) {
		this.environment = environment;
	}

	/** Defines none in a child context: the member belongs to the parent. */
	@Override
	public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
		Map<String, Services> services = FurtherBeans.properties(this.environment, Services.class);
		for (String name : FurtherBeans.clusters(this.environment)) {
			Services own = services.get(name);
			if (own == null || own.services() == null || !own.services().enabled()) {
				continue;
			}
			FurtherBeans beans = new FurtherBeans(registry, name, FurtherServiceBeans.class);
			if (!beans.isDefined(Cluster.class)) {
				continue;
			}
			beans.define(ServiceDiscovery.class, "discovery", Cluster.class);
			beans.define(ServiceCatalog.class, "catalog", ServiceDiscovery.class);
			beans.define(LocalServices.class, "local", ServiceDiscovery.class);
			beans.define(ServiceEventPublisher.class, "events");
			beans.define(ServiceDiscoveryLifecycle.class, "lifecycle", ServiceDiscovery.class,
					ServiceEventPublisher.class);
			if (own.services().registration().enabled()) {
				beans.define(ApplicationService.class, "application", Cluster.class);
				beans.define(ServiceRegistrationLifecycle.class, "registration", ApplicationService.class,
						LocalServices.class);
				if (WEB_SERVER) {
					new FurtherBeans(registry, name, WebServerConfiguration.class).define(WebServerPorts.class, "ports",
							ApplicationService.class);
				}
			}
		}
	}

	static ServiceDiscovery discovery(String name, Cluster cluster, Environment environment) {
		return FurtherBeans.configure(name, () -> ServiceDiscovery.create(cluster,
				CatalogConfigMapper.map(properties(environment, name), cluster.config().memberlist().name())));
	}

	static ServiceCatalog catalog(String name, ServiceDiscovery discovery) {
		return discovery.catalog();
	}

	static LocalServices local(String name, ServiceDiscovery discovery) {
		return discovery.local();
	}

	static ServiceEventPublisher events(String name, ApplicationContext context) {
		return new ServiceEventPublisher(context, name);
	}

	static ServiceDiscoveryLifecycle lifecycle(String name, ServiceDiscovery discovery, ServiceEventPublisher events) {
		return new ServiceDiscoveryLifecycle(discovery, events::subscribe);
	}

	static ApplicationService application(String name, Cluster cluster, Environment environment) {
		return FurtherBeans.configure(name, () -> new ApplicationService(RegistrationSettingsMapper
			.map(properties(environment, name).registration(), environment, cluster.config())));
	}

	static ServiceRegistrationLifecycle registration(String name, ApplicationService service, LocalServices services,
			Own<LocalNodes> nodes) {
		return new ServiceRegistrationLifecycle(service, new LocalServiceRegistrar(services), services,
				nodes.get().get(name).orElseThrow().memberlist());
	}

	private static MembershipServicesProperties properties(Environment environment, String name) {
		Services own = FurtherBeans.properties(environment, Services.class).get(name);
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

		static WebServerPorts ports(String name, ApplicationService service) {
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
