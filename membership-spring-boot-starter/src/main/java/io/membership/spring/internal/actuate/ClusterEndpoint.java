package io.membership.spring.internal.actuate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.internal.spi.MemberDetails;
import io.membership.spring.actuate.ClusterEndpointContributor;
import io.membership.spring.internal.spi.EndpointOperations;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;

/**
 * Endpoint that shows the local member's view of the cluster. Over HTTP, it also joins
 * members and sends user events and queries. These operations and the removal of members
 * require {@code management.endpoint.cluster.access=unrestricted}. The read operations
 * never reveal a key or the payload of a message.
 */
@Endpoint(id = "cluster", defaultAccess = Access.READ_ONLY)
public final class ClusterEndpoint implements AopInfrastructureBean {

	private static final List<String> STATUSES = Stream
		.of(MemberStatus.ALIVE, MemberStatus.SUSPECT, MemberStatus.LEAVING, MemberStatus.LEFT, MemberStatus.FAILED)
		.map(MemberDescriptor::formatStatus)
		.toList();

	private final LocalNode node;

	private final TagSanitizer sanitizer;

	private final List<ClusterEndpointContributor> contributors;

	public ClusterEndpoint(LocalNode node, TagSanitizer sanitizer, List<ClusterEndpointContributor> contributors) {
		this.node = node;
		this.sanitizer = sanitizer;
		this.contributors = List.copyOf(contributors);
	}

	LocalNode node() {
		return this.node;
	}

	Map<String, String> mask(Map<String, String> tags) {
		return this.sanitizer.sanitize(tags);
	}

	/**
	 * Returns the cluster.
	 * @param status statuses of the members to list; {@code null} for all
	 * @param tag tags of the members to list, each as {@code name=value}; {@code null}
	 * for all
	 * @param coordinates whether to include network coordinates; {@code null} means false
	 * @return the local member, the members, counts and the broadcast queue
	 */
	@ReadOperation
	public ClusterDescriptor cluster(@Nullable List<String> status, @Nullable List<String> tag,
			@Nullable Boolean coordinates) {
		Map<String, String> tags = TagFilter.parse(tag);
		if (!tags.isEmpty() && this.node.cluster().isEmpty()) {
			throw new BadRequestException("With memberlist's protocol members have no tags.", List.of("status"));
		}
		Set<String> statuses = StatusFilter.parse(status, STATUSES);
		Map<String, Object> sections = new LinkedHashMap<>();
		this.contributors.forEach((contributor) -> contributor.contribute(sections));
		UnaryOperator<Map<String, String>> mask = this.sanitizer.forOneReply();
		Predicate<Map<String, String>> hasTags = MemberDetails.tagsIncluding(tags);
		// The filter sees the masked values, so that it cannot be used to guess a secret.
		// Unless it asks for the mask itself, only members with the tags need masking.
		boolean asksForMask = tags.containsValue(SanitizableData.SANITIZED_VALUE);
		List<MemberDescriptor> members = this.node.membership()
			.allMembers()
			.stream()
			.filter((member) -> tags.isEmpty()
					|| ((asksForMask || hasTags.test(member.tags())) && hasTags.test(mask.apply(member.tags()))))
			.filter((member) -> statuses.contains(MemberDescriptor.formatStatus(member.status())))
			.map((member) -> MemberDescriptor.of(this.node, member, mask,
					Boolean.TRUE.equals(coordinates) ? findCoordinate(member) : null, null))
			.toList();
		return ClusterDescriptor.of(this.node, members, sections);
	}

	private @Nullable List<Double> findCoordinate(ClusterMember member) {
		return this.node.cluster()
			.flatMap((cluster) -> cluster.coordinate(member.name()))
			.map((known) -> DoubleStream.of(known.point()).boxed().toList())
			.orElse(null);
	}

	/**
	 * Returns a member with its protocol details.
	 * @param name its name, in parts if it contains slashes
	 * @return the member, or {@code null} if it is not known
	 */
	@ReadOperation
	public @Nullable MemberDescriptor member(@Selector(match = Match.ALL_REMAINING) String... name) {
		return this.node.member(String.join("/", name))
			.map((member) -> MemberDescriptor.of(this.node, member, this::mask, null,
					MemberDescriptor.Protocol.of(this.node, member)))
			.orElse(null);
	}

	/**
	 * Removes a failed or left member. With Serf's protocol, all members remove it and
	 * stop trying to reconnect to it; with memberlist's, only the local member does.
	 * @param prune {@code false} to keep it listed as left until it is reaped, as
	 * {@code serf force-leave} does; only with Serf's protocol
	 * @param name its name, in parts if it contains slashes
	 * @return the outcome
	 */
	@DeleteOperation
	public Removal remove(@Nullable Boolean prune, @Selector(match = Match.ALL_REMAINING) String... name) {
		ClusterMember member = this.node.member(String.join("/", name)).orElse(null);
		if (member == null) {
			return Removal.UNKNOWN;
		}
		if (member.status().isPresent() || member.name().equals(this.node.memberlist().config().name())) {
			return Removal.REFUSED;
		}
		CompletableFuture<Removal> removal = this.node.cluster()
			.map((cluster) -> cluster.forceLeave(member.name(), !Boolean.FALSE.equals(prune))
				.thenApply((gossiped) -> Removal.REMOVED))
			.orElseGet(() -> this.node.membership()
				.forget(member.name())
				.thenApply((forgotten) -> forgotten ? Removal.REMOVED : Removal.REFUSED));
		return EndpointOperations.await(removal, "The member could not be removed");
	}

	/** The outcome of a request to remove a member. */
	public enum Removal {

		/** The member was removed. */
		REMOVED,

		/** There is no member with this name. */
		UNKNOWN,

		/** The member has not failed or left, or it is the local member. */
		REFUSED

	}

}
