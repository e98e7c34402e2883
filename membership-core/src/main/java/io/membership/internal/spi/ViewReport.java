package io.membership.internal.spi;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.membership.ClusterMember;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.config.DefaultQueryRequest;

/**
 * A member's summary of its member list, for comparing the views of all members. The
 * request is Serf's internal ping query with a payload, so applications and event
 * handlers never see it, and a Serf agent acknowledges it without answering.
 *
 * <pre>
 * hash: 8 bytes | members: 4 bytes | console: UTF-8
 * </pre>
 *
 * @param hash hash of the names, addresses and tags of the present members. It omits
 * suspicions and departed members, which differ in a healthy cluster
 * @param members number of present members
 * @param console where the member's console is, or an empty string; untrusted
 */
public record ViewReport(long hash, int members, String console) {

	/** Asks all members for their reports. */
	public static final QueryRequest REQUEST = QueryRequest
		.of(DefaultQueryRequest.INTERNAL_PREFIX + "ping", "view/1".getBytes(StandardCharsets.UTF_8))
		.withAck(true);

	private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

	private static final int MAX_BYTES = 512;

	/** Summarizes a member list. */
	public static ViewReport of(List<ClusterMember> known, String console) {
		List<ClusterMember> present = known.stream().filter(ClusterMember::isPresent).toList();
		return new ViewReport(present.stream().mapToLong(ViewReport::hashOf).sum(), present.size(), console);
	}

	private static long hashOf(ClusterMember member) {
		long hash = StableHash.of(StableHash.of(member.name()), member.address().getPort());
		hash = StableHash.of(hash, Arrays.hashCode(member.address().getAddress().getAddress()));
		for (Map.Entry<String, String> tag : member.tags().entrySet()) {
			hash = StableHash.of(StableHash.of(hash, StableHash.of(tag.getKey())), StableHash.of(tag.getValue()));
		}
		return hash;
	}

	/** Decodes an answer; the result is empty if it is malformed. */
	public static Optional<ViewReport> decode(byte[] answer) {
		if (answer.length < HEADER_BYTES || answer.length > MAX_BYTES) {
			return Optional.empty();
		}
		ByteBuffer in = ByteBuffer.wrap(answer);
		return Optional.of(new ViewReport(in.getLong(), in.getInt(), StandardCharsets.UTF_8.decode(in).toString()));
	}

	public byte[] encode() {
		byte[] text = this.console.getBytes(StandardCharsets.UTF_8);
		return ByteBuffer.allocate(HEADER_BYTES + text.length)
			.putLong(this.hash)
			.putInt(this.members)
			.put(text)
			.array();
	}

}
