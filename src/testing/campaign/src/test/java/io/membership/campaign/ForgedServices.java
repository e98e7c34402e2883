package io.membership.campaign;

import java.util.List;
import java.util.Map;

import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.catalog.internal.replica.EntryCodec;
import io.membership.catalog.internal.replica.OwnerUpdate;
import io.membership.catalog.internal.replica.StoredEntry;

/** What a hostile node can say about the services of a member. */
final class ForgedServices {

	private ForgedServices() {
	}

	/**
	 * A single service, instead of all that the owner has.
	 * @param owner name of the member
	 * @param epoch the alleged run of the owner
	 * @param sequence number of the alleged change
	 * @param size bytes of metadata
	 * @return a change on the channel of the catalog
	 */
	static byte[] of(String owner, long epoch, long sequence, int size) {
		ServiceEntry entry = new ServiceEntry(
				ServiceDefinition.of("forged", 666).withMetadata(Map.of("text", "x".repeat(size))),
				HealthStatus.PASSING);
		return OwnerUpdate.encode(List.of(new OwnerUpdate(owner, epoch, sequence, new long[] { sequence },
				List.of(new StoredEntry(sequence, EntryCodec.encode(entry), entry)))));
	}

}
