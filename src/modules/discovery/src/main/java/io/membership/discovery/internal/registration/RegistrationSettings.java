package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Settings of the application's registration. Immutable.
 *
 * @param name name of the service, by which other applications call it
 * @param id identifies it among the services of this member; {@code null} for an id
 * derived from name, port and node
 * @param node name of the member that runs it
 * @param address host name or IP address; empty for that of the member
 * @param port its port; 0 for that of the web server
 * @param secure whether callers must use HTTPS
 * @param tags labels that distinguish instances
 * @param metadata additional attributes by name
 * @param followReadiness whether it is critical while the application does not accept
 * traffic; otherwise it is passing from the start
 * @param healthGroup the health group to follow; {@code null} for the readiness group, if
 * there is one
 * @param healthInterval time between checks of that group
 * @param deregisterDelay how long the web server still accepts requests after the other
 * members know of the deregistration
 */
public record RegistrationSettings(String name, @Nullable String id, String node, String address, int port,
		boolean secure, List<String> tags, Map<String, String> metadata, boolean followReadiness,
		@Nullable String healthGroup, Duration healthInterval, Duration deregisterDelay) {

	public RegistrationSettings {
		tags = List.copyOf(tags);
		metadata = Map.copyOf(metadata);
	}

	/** Omits tags and metadata, which can hold secrets. */
	@Override
	public String toString() {
		return "RegistrationSettings[name=" + this.name + ", port=" + this.port + "]";
	}

}
