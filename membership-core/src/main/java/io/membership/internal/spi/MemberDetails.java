package io.membership.internal.spi;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.internal.SortedTags;
import org.jspecify.annotations.Nullable;

/**
 * The only implementation of {@link ClusterMember}. Adds the protocol details that the
 * library needs. Equal by name, so compare the components to detect a change.
 *
 * @param name the name
 * @param address the address
 * @param tags the tags
 * @param status the status
 * @param suspect whether it has missed a health probe and may be about to fail. Unlike
 * the status {@link MemberStatus#SUSPECT}, this also applies to a member that is leaving
 * @param since when it joined, came under suspicion, recovered, left or failed, whichever
 * was last, by this machine's clock
 * @param statusLamportTime the unsigned Lamport time of its latest join or leave
 * announcement; 0 with memberlist's protocol
 * @param versions the protocol versions that it supports
 * @param reapAt when a member that has left or failed will be removed from the list;
 * otherwise {@code null}, as always with memberlist's protocol
 * @param supportsChannels whether it supports state channels; always {@code true} with
 * memberlist's protocol
 * @param runId its run id if it has had channels in this run; otherwise 0, as always with
 * memberlist's protocol
 * @param failureConfirmed whether it has failed and its process is known to have exited.
 * Otherwise a failed member is only unreachable, and may still be running
 */
public record MemberDetails(String name, InetSocketAddress address, Map<String, String> tags, MemberStatus status,
		boolean suspect, Instant since, long statusLamportTime, ProtocolVersions versions, @Nullable Instant reapAt,
		boolean supportsChannels, long runId, boolean failureConfirmed) implements ClusterMember {

	/** Copies the tags, and makes the status and the suspicion agree. */
	public MemberDetails {
		tags = SortedTags.sorted(tags);
		suspect |= status == MemberStatus.SUSPECT;
		failureConfirmed &= status == MemberStatus.FAILED;
		status = (suspect && status == MemberStatus.ALIVE) ? MemberStatus.SUSPECT : status;
	}

	/** Returns the details of a member that this library has created. */
	public static MemberDetails of(ClusterMember member) {
		return (MemberDetails) member;
	}

	/**
	 * Returns whether the run ID is known. Go members and Serf agents have none, and
	 * strip it from the messages that they relay.
	 */
	public boolean hasRunId() {
		return this.runId != 0;
	}

	@Override
	public ClusterMember withStatus(MemberStatus status) {
		return new MemberDetails(this.name, this.address, this.tags, status, false, this.since, this.statusLamportTime,
				this.versions, this.reapAt, this.supportsChannels, this.runId, this.failureConfirmed);
	}

	/**
	 * Returns a copy with what the gossip layer knows of a present member: whether and
	 * since when it is suspected.
	 * @param gossip its status in the gossip layer
	 * @param changed when that status last changed
	 * @return the copy, or this instance if the member has left or failed in either layer
	 */
	public MemberDetails withSuspicion(MemberStatus gossip, Instant changed) {
		if (!this.status.isPresent() || !gossip.isPresent()) {
			return this;
		}
		return new MemberDetails(this.name, this.address, this.tags,
				(this.status == MemberStatus.SUSPECT) ? MemberStatus.ALIVE : this.status,
				gossip == MemberStatus.SUSPECT, changed, this.statusLamportTime, this.versions, this.reapAt,
				this.supportsChannels, this.runId, false);
	}

	@JsonValue
	public ClusterMemberJson toJson() {
		return new ClusterMemberJson(this.name, Addresses.formatWithoutScope(this.address), this.tags, this.status,
				this.since, this.failureConfirmed);
	}

	/** Accepts only an IP address, so that a payload cannot cause a DNS lookup. */
	@DelegatingCreator
	public static MemberDetails fromJson(ClusterMemberJson json) {
		URI uri = URI.create("//" + json.address());
		InetAddress host = Objects.requireNonNull(Addresses.literal(uri.getHost().replaceAll("[\\[\\]]", "")),
				"The address of a member must be an IP address");
		return new MemberDetails(Objects.requireNonNull(json.name()), new InetSocketAddress(host, uri.getPort()),
				json.tags(), json.status(), false, json.since(), 0, ProtocolVersions.UNKNOWN, null, false, 0,
				json.failureConfirmed());
	}

	/** Returns a test of whether a member's tags include the required ones. */
	public static Predicate<Map<String, String>> tagsIncluding(Map<String, String> required) {
		List<Map.Entry<String, String>> entries = List.copyOf(required.entrySet());
		return (tags) -> {
			for (int i = 0; i < entries.size(); i++) {
				String value = tags.get(entries.get(i).getKey());
				if (value == null || !value.equals(entries.get(i).getValue())) {
					return false;
				}
			}
			return true;
		};
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof MemberDetails that && this.name.equals(that.name);
	}

	@Override
	public int hashCode() {
		return this.name.hashCode();
	}

	@Override
	public String toString() {
		return SafeText.of(this.name) + "@" + Addresses.format(this.address) + "[" + this.status.serfName()
				+ (this.suspect ? ", suspect" : "") + "]";
	}

	/**
	 * Stands for {@code @JsonCreator(mode = DELEGATING)}. If a method had that annotation
	 * directly, javac would warn of an unknown enum constant wherever Jackson is not on
	 * the class path.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@JacksonAnnotationsInside
	@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
	public @interface DelegatingCreator {

	}

	/** The JSON form, which is API. Its name appears in OpenAPI documents. */
	public record ClusterMemberJson(String name, String address, Map<String, String> tags, MemberStatus status,
			Instant since, boolean failureConfirmed) {
	}

}
