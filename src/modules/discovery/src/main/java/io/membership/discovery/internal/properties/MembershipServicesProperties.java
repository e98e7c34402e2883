package io.membership.discovery.internal.properties;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code membership.services.*} properties: service discovery.
 *
 * @param enabled Whether this member participates in service discovery. Set it to false
 * if you use another registry; the member then neither registers services nor knows those
 * of others.
 * @param exchangeInterval Time between comparisons of the catalog with that of a random
 * member. It grows with the cluster: above 32 members, each doubling adds one interval.
 * Lower it to repair lost changes faster; two catalogs that agree exchange only a hash.
 * @param discoveryOrder Order of this catalog among several discovery clients of Spring
 * Cloud. The lowest value is queried first.
 * @param selector Map of the service tags and metadata that instances must have to be
 * found through Spring Cloud, by service name, or "default" for all other services. A
 * value is a comma-separated list such as "env=staging,!canary". Set it to separate
 * environments; unlike a load balancer hint, it never falls back to other instances.
 * @param registration Registration of the application itself.
 * @param sync Synchronization of the local services with the catalogs.
 * @param preservation Self-preservation, which keeps the last known instances when many
 * fail together.
 * @param consul Consul to keep in sync with the services of this member.
 */
@ConfigurationProperties("membership.services")
public record MembershipServicesProperties(@DefaultValue("true") boolean enabled,
		@DefaultValue("30s") Duration exchangeInterval, @DefaultValue("0") int discoveryOrder,
		@DefaultValue Map<String, String> selector, @DefaultValue Registration registration, @DefaultValue Sync sync,
		@DefaultValue Preservation preservation, @DefaultValue Consul consul) {

	/** Scheme for callers of a service. */
	public enum Scheme {

		/** The scheme of the web server. */
		AUTO,
		/** HTTP. */
		HTTP,
		/** HTTPS. */
		HTTPS

	}

	/**
	 * Registration of the application itself.
	 *
	 * @param enabled Whether the application registers itself as a service when its web
	 * server runs. Set it to false for an application that only calls others.
	 * @param name Name of the service, by which other applications call it. Defaults to
	 * spring.application.name.
	 * @param id Identifier of the instance, unique among the services of this member.
	 * Defaults to a value derived from the service name, port and member name.
	 * @param address Address or host name for callers. Defaults to server.address, or
	 * else to the member's address. Set it if callers need a different address, for
	 * example behind a proxy.
	 * @param port Port for callers. 0 means the port of the web server. An application
	 * without a web server registers itself only if this is set.
	 * @param scheme Scheme for callers. auto follows the configuration of the web server.
	 * Set it if a proxy terminates TLS.
	 * @param tags Comma-separated list of service tags that distinguish instances, such
	 * as a color or a zone.
	 * @param metadata Map of additional attributes about the instance. Every member can
	 * read them, so put no secrets here.
	 * @param followReadiness Whether the instance is critical, and gets no calls, while
	 * the application does not accept traffic, its liveness is broken, or its health
	 * group is down. Otherwise it is passing as soon as it is registered.
	 * @param healthGroup Health group that must be up for the instance to get calls.
	 * Defaults to readiness, if the health endpoint has that group. Select another one to
	 * leave out dependencies that all instances share.
	 * @param healthInterval Time between checks of the health group. Two consecutive
	 * failures take the instance out of rotation. A check fails after this time, but no
	 * sooner than after 3 seconds. Raise it if health indicators are slow or expensive.
	 * @param deregisterDelay Time at shutdown for which the web server still accepts
	 * requests after the other members know of the deregistration, for callers that have
	 * just chosen this instance. Raise it if callers can pause for longer or keep lists
	 * of instances themselves; each shutdown takes that much longer. Does not apply to a
	 * member that is alone.
	 */
	public record Registration(@DefaultValue("true") boolean enabled, @Nullable String name, @Nullable String id,
			@Nullable String address, @DefaultValue("0") int port, @DefaultValue("auto") Scheme scheme,
			@DefaultValue List<String> tags, @DefaultValue Map<String, String> metadata,
			@DefaultValue("true") boolean followReadiness, @Nullable String healthGroup,
			@DefaultValue("2s") Duration healthInterval, @DefaultValue("100ms") Duration deregisterDelay) {

		/** Omits tags and metadata, which can hold secrets. */
		@Override
		public String toString() {
			return "Registration[enabled=" + this.enabled + ", name=" + this.name + ", port=" + this.port + "]";
		}

	}

	/**
	 * Synchronization of this member's services with the catalogs.
	 *
	 * @param interval Time between full syncs; a random time of up to the same length is
	 * added, or more above 128 members. Changes are synced immediately regardless. Lower
	 * it to correct external changes in a catalog sooner; each full sync reads the whole
	 * registration.
	 * @param retryInterval Time after which a failed full sync is retried; a random time
	 * is added, as for the interval. Raise it to reduce the load on a busy catalog.
	 * @param timeout Timeout of a catalog call. Raise it for a slow catalog.
	 */
	public record Sync(@DefaultValue("1m") Duration interval, @DefaultValue("15s") Duration retryInterval,
			@DefaultValue("10s") Duration timeout) {

	}

	/**
	 * Protection against losing many instances simultaneously, as in a partition: the
	 * last known list is kept.
	 *
	 * @param enabled Whether to keep instances that fail together. Set it to false if
	 * callers should see no instance rather than one that may be gone.
	 * @param share Share of the instances of a service, in percent. If more of them fail
	 * within the window, the list is kept and marked stale. Raise it in small clusters,
	 * where a few failures are a large percentage; instances are then removed sooner,
	 * both in a real outage and in a partition.
	 * @param minimum Number of instance failures within the window needed to keep the
	 * list, unless this member is alone or stalled. Raise it to remove small groups
	 * immediately.
	 * @param window Time within which instances must fail to count as failed together.
	 * Raise it if a partition is noticed member by member over a longer time.
	 * @param limit Maximum time that a list is kept, unless this member is alone. Raise
	 * it to bridge longer partitions; callers may then get dead instances for longer.
	 */
	public record Preservation(@DefaultValue("true") boolean enabled, @DefaultValue("33") int share,
			@DefaultValue("2") int minimum, @DefaultValue("30s") Duration window, @DefaultValue("5m") Duration limit) {

	}

	/**
	 * A Consul to keep in sync with the services of this member.
	 *
	 * @param url URL of a Consul agent, such as http://127.0.0.1:8500, preferably on the
	 * same machine. If not set, Consul is not used.
	 * @param token ACL token for Consul.
	 * @param timeout Timeout of a Consul call. Raise it for an agent on a slow network.
	 * @param timeToLive Time without a heartbeat from this member after which Consul
	 * considers its services critical. Lower it to notice a killed member sooner in
	 * Consul; three heartbeats are sent within this time.
	 * @param deregisterAfter Additional time after which Consul deregisters critical
	 * services of this member. Lower it if many members never come back under their
	 * names, as containers do; a member that returns registers again. Zero means never.
	 */
	public record Consul(@Nullable String url, @Nullable String token, @DefaultValue("5s") Duration timeout,
			@DefaultValue("30s") Duration timeToLive, @DefaultValue("1h") Duration deregisterAfter) {

		@Override
		public String toString() {
			return "Consul[url=" + this.url + ", token=" + ((this.token != null) ? "hidden" : "none") + "]";
		}

	}

}
