package io.membership.catalog;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.catalog.internal.replica.EntryCodec;
import io.membership.catalog.internal.replica.OwnerRecord;
import io.membership.catalog.internal.replica.OwnerUpdate;
import io.membership.internal.spi.MemberDetails;

/** Members that exist only as data, to fill a catalog without running them. */
final class SyntheticMembers {

	static final long RUN = 1000;

	private SyntheticMembers() {
	}

	static String name(int index) {
		return "application-7d9f8b6c5-" + (10_000 + index);
	}

	static ClusterMember member(int index, MemberStatus status, ProtocolVersions versions) {
		return new MemberDetails(name(index), new InetSocketAddress(address(index), 7946), Map.of(), status, false,
				Instant.EPOCH, 1, versions, null, true, RUN, status == MemberStatus.FAILED);
	}

	/** Returns the encoded record of a member whose services have typical metadata. */
	static byte[] services(int index, List<String> services) {
		OwnerRecord record = new OwnerRecord(name(index), RUN << 16);
		int port = 8080;
		for (String service : services) {
			ServiceEntry entry = new ServiceEntry(new ServiceDefinition(service + "-" + port + "-" + name(index),
					service, address(index), port++, List.of("http", "production"),
					Map.of("zone", "eu-central-1" + (char) ('a' + index % 3), "version", "2.14." + index % 7,
							"management.port", "9090", "management.context-path", "/actuator", "commit",
							Long.toHexString(0x9e3779b97f4a7c15L * (index + 1)))),
					HealthStatus.PASSING);
			record.put(entry, EntryCodec.encode(entry));
		}
		return OwnerUpdate.encode(List.of(record.toFullUpdate()));
	}

	private static String address(int index) {
		return "10.9." + (index >> 8) + "." + (index & 0xff);
	}

}
