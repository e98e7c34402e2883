package io.membership.leadership.internal.actuate;

import java.util.List;

import io.membership.spring.internal.metrics.MeterDefinition;
import io.micrometer.core.instrument.Meter.Type;

/** The definitions of the meters that {@link LeadershipMeters} binds. */
final class LeadershipMeterDefinitions {

	static final MeterDefinition ROLES_HELD = defineMeter("roles", Type.GAUGE, "Roles that this member leads.");

	static final MeterDefinition ROLES_LOST = defineMeter("lost", Type.COUNTER,
			"Roles that this member has lost because the voters did not renew its lease.");

	static final MeterDefinition VOTER_RUNNING = defineMeter("voter.running", Type.GAUGE,
			"1 while the voter of this member is the leading voter or has caught up with it, otherwise 0.");

	static final MeterDefinition VOTER_LEADING = defineMeter("voter.leading", Type.GAUGE,
			"1 on the leading voter and on a standalone instance, and 0 on all other members.");

	static final MeterDefinition VOTER_TERM = defineMeter("voter.term", Type.GAUGE,
			"Number of the latest election, which rises with each one. Frequent elections indicate a fault.");

	static final MeterDefinition VOTERS_EXPECTED = defineMeter("voter.expected", Type.GAUGE,
			"Number of voters that the group should have, as the threshold for alerts. Only on voters.");

	static final MeterDefinition CERTIFICATE_EXPIRY = MeterDefinition.gauge(
			LeadershipMeters.PREFIX + "certificate.expiry", "seconds",
			"Time until the certificate chain for connections to and from voters expires. Only with TLS.");

	/** The reference documentation is generated from this list. */
	static final List<MeterDefinition> ALL = List.of(ROLES_HELD, ROLES_LOST, VOTER_RUNNING, VOTER_LEADING, VOTER_TERM,
			VOTERS_EXPECTED, CERTIFICATE_EXPIRY);

	private LeadershipMeterDefinitions() {
	}

	private static MeterDefinition defineMeter(String name, Type type, String description) {
		return new MeterDefinition(LeadershipMeters.PREFIX + name, type, null, description, List.of());
	}

}
