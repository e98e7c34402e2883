package io.membership.discovery.internal.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.catalog.LocalServices;
import io.membership.catalog.Maintenance;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.discovery.internal.actuate.ClusterServicesDescriptor.LocalServiceDescriptor;
import io.membership.discovery.internal.actuate.ClusterServicesDescriptor.ServiceDescriptor;
import io.membership.discovery.internal.registration.UriHost;
import io.membership.internal.spi.SafeText;
import io.membership.spring.internal.spi.EndpointOperations;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * Endpoint that exposes the services of this member ({@code local}) and of all members
 * ({@code catalog}). It also registers and deregisters local services, and puts them into
 * maintenance mode. Read-only unless {@code management.endpoint.clusterservices.access}
 * says otherwise; not exposed over HTTP unless {@code
 * management.endpoints.web.exposure.include} includes it.
 */
@Endpoint(id = "clusterservices", defaultAccess = Access.READ_ONLY)
public final class ClusterServicesEndpoint implements AopInfrastructureBean {

	private static final String LOCAL_VIEW = "local";

	private static final String CATALOG_VIEW = "catalog";

	/** The view for Prometheus' HTTP service discovery. */
	private static final String PROMETHEUS_VIEW = "prometheus";

	private static final Duration OPERATION_TIMEOUT = Duration.ofSeconds(5);

	private static final String FAILURE_MESSAGE = "The service could not be changed";

	private final ServiceDiscovery discovery;

	public ClusterServicesEndpoint(ServiceDiscovery discovery) {
		this.discovery = discovery;
	}

	/**
	 * Returns both views.
	 * @param passing whether to list only passing instances; {@code null} for all
	 * @return the local services and the catalog
	 */
	@ReadOperation
	public ClusterServicesDescriptor services(@Nullable Boolean passing) {
		return ClusterServicesDescriptor.of(this.discovery, isTrue(passing));
	}

	/**
	 * Returns one view.
	 * @param view {@code local}, {@code catalog} or {@code prometheus}
	 * @param passing whether to list only passing instances; {@code null} for all
	 * @return the view, or {@code null} if there is no such view
	 */
	@ReadOperation
	public @Nullable OperationResponseBody view(@Selector String view, @Nullable Boolean passing) {
		return switch (view) {
			case LOCAL_VIEW -> ClusterServicesDescriptor.Local.of(this.discovery, isTrue(passing));
			case CATALOG_VIEW -> ClusterServicesDescriptor.Catalog.of(this.discovery.catalog(), isTrue(passing));
			case PROMETHEUS_VIEW ->
				new PrometheusTargets(this.discovery.catalog(), this.discovery.catalog().services(), isTrue(passing));
			default -> null;
		};
	}

	/**
	 * Returns one service in a view.
	 * @param view {@code local}, {@code catalog} or {@code prometheus}
	 * @param name name of a service in the catalog, or id of a local one
	 * @param passing whether to list only passing instances; {@code null} for all
	 * @return the service, or {@code null} if it is not known
	 */
	@ReadOperation
	public @Nullable OperationResponseBody service(@Selector String view, @Selector String name,
			@Nullable Boolean passing) {
		return switch (view) {
			case LOCAL_VIEW -> this.discovery.local().service(name).map(LocalServiceDescriptor::of).orElse(null);
			case CATALOG_VIEW -> {
				ServiceCatalog catalog = this.discovery.catalog();
				yield catalog.instances(name).isEmpty() ? null : ServiceDescriptor.of(catalog, name, isTrue(passing));
			}
			case PROMETHEUS_VIEW -> new PrometheusTargets(this.discovery.catalog(), List.of(name), isTrue(passing));
			default -> null;
		};
	}

	/**
	 * Enables or disables maintenance mode for local services.
	 * @param maintenance {@code true} to begin the maintenance, {@code false} to end it
	 * @param id id of the service; {@code null} for all services of this member
	 * @param reason the reason shown to other members and operators; required when
	 * enabling
	 * @param timeToLive time after which the maintenance ends by itself; {@code null} for
	 * none
	 * @return whether there is such a service
	 * @throws InvalidEndpointRequestException if an argument is invalid
	 */
	@WriteOperation
	public boolean maintain(boolean maintenance, @Nullable String id, @Nullable String reason,
			@Nullable String timeToLive) {
		LocalServices local = this.discovery.local();
		if (id != null && local.service(id).isEmpty()) {
			return false;
		}
		try {
			if (maintenance) {
				Maintenance begun = new Maintenance((reason != null) ? reason : "",
						EndpointOperations.parseDuration("timeToLive", timeToLive));
				EndpointOperations.await(
						(id != null) ? local.startMaintenance(id, begun) : local.startMaintenance(begun),
						OPERATION_TIMEOUT, FAILURE_MESSAGE);
			}
			else {
				EndpointOperations.await((id != null) ? local.endMaintenance(id) : local.endMaintenance(),
						OPERATION_TIMEOUT, FAILURE_MESSAGE);
			}
			return true;
		}
		catch (IllegalArgumentException ex) {
			throw EndpointOperations.invalidRequest(ex);
		}
	}

	/**
	 * Registers a service of this member, replacing one of the same id.
	 * @param view {@code local}
	 * @param id id of the service
	 * @param name name of the service; the id if {@code null}
	 * @param address host name or IP address; that of the member if {@code null}
	 * @param port its port
	 * @param tags labels of the instance; {@code null} for none
	 * @param metadata entries of the form {@code key=value}; {@code null} for none
	 * @return whether it was registered; {@code false} if there is no such view
	 * @throws InvalidEndpointRequestException if an argument is invalid
	 */
	@WriteOperation
	public boolean register(@Selector String view, @Selector String id, @Nullable String name, @Nullable String address,
			int port, @Nullable List<String> tags, @Nullable List<String> metadata) {
		if (!view.equals(LOCAL_VIEW)) {
			return false;
		}
		try {
			ServiceDefinition service = new ServiceDefinition(id, (name != null) ? name : id,
					StringUtils.hasText(address) ? UriHost.requireValidHost(address.strip()) : "", port,
					(tags != null) ? tags : List.of(), parseMetadata(metadata));
			EndpointOperations.await(this.discovery.local().register(ServiceRegistration.of(service)),
					OPERATION_TIMEOUT, FAILURE_MESSAGE);
			return true;
		}
		catch (IllegalArgumentException ex) {
			throw EndpointOperations.invalidRequest(ex);
		}
	}

	/**
	 * Deregisters a service of this member.
	 * @param view {@code local}
	 * @param id id of the service
	 * @return whether there was such a service
	 */
	@DeleteOperation
	public boolean deregister(@Selector String view, @Selector String id) {
		if (!view.equals(LOCAL_VIEW) || this.discovery.local().service(id).isEmpty()) {
			return false;
		}
		EndpointOperations.await(this.discovery.local().deregister(id), OPERATION_TIMEOUT, FAILURE_MESSAGE);
		return true;
	}

	private static boolean isTrue(@Nullable Boolean value) {
		return Boolean.TRUE.equals(value);
	}

	private static Map<String, String> parseMetadata(@Nullable List<String> metadata) {
		Map<String, String> map = new TreeMap<>();
		for (String entry : (metadata != null) ? metadata : List.<String>of()) {
			int equals = entry.indexOf('=');
			Assert.isTrue(equals > 0, () -> "'" + SafeText.of(entry) + "' is not of the form key=value");
			map.put(entry.substring(0, equals).strip(), entry.substring(equals + 1).strip());
		}
		return map;
	}

}
