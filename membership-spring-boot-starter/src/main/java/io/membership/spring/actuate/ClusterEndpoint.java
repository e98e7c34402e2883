package io.membership.spring.actuate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.spring.LocalNode;
import io.membership.spring.actuate.ClusterEndpoint.ForgetDescriptor.Outcome;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;

/**
 * Endpoint that exposes the local member's view of the cluster and removes failed and
 * left members from that view. Read-only unless
 * {@code management.endpoint.cluster.access} says otherwise; not exposed over HTTP unless
 * {@code
 * management.endpoints.web.exposure.include} includes it. Never reveals a key.
 *
 * @since 0.1.0
 */
@Endpoint(id = "cluster", defaultAccess = Access.READ_ONLY)
public final class ClusterEndpoint implements AopInfrastructureBean {

	private static final String SUSPECT = "suspect";

	private static final List<String> STATUSES = List.of(MemberStatus.ALIVE.serfName(), SUSPECT,
			MemberStatus.LEAVING.serfName(), MemberStatus.LEFT.serfName(), MemberStatus.FAILED.serfName());

	private final LocalNode node;

	private final TagSanitizer sanitizer;

	private final List<ClusterEndpointContributor> contributors;

	/**
	 * Creates the endpoint.
	 * @param node the local member
	 * @param sanitizer hides values of tags
	 * @param contributors add sections to the response
	 */
	public ClusterEndpoint(LocalNode node, TagSanitizer sanitizer, List<ClusterEndpointContributor> contributors) {
		this.node = node;
		this.sanitizer = sanitizer;
		this.contributors = List.copyOf(contributors);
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
		return ClusterDescriptor.of(this.node,
				this.node.membership()
					.allMembers()
					.stream()
					.filter((member) -> statuses.contains(member.status().serfName())
							|| (member.suspect() && statuses.contains(SUSPECT)))
					.filter((member) -> TagFilter.matches(tags, member.tags()))
					.map((member) -> MemberDescriptor.of(this.node, member, this.sanitizer))
					.map((member) -> Boolean.TRUE.equals(coordinates) ? member.withCoordinate(this.node) : member)
					.toList(),
				sections);
	}

	/**
	 * Returns a member.
	 * @param name its name, in parts if it contains slashes
	 * @return the member, or {@code null} if it is not known
	 */
	@ReadOperation
	public @Nullable MemberDescriptor member(@Selector(match = Match.ALL_REMAINING) String... name) {
		return this.node.member(String.join("/", name))
			.map((member) -> MemberDescriptor.of(this.node, member, this.sanitizer))
			.orElse(null);
	}

	/**
	 * Removes a failed or left member immediately, on the local member only.
	 * @param name its name, in parts if it contains slashes
	 * @return the outcome
	 */
	@DeleteOperation
	public ForgetDescriptor forget(@Selector(match = Match.ALL_REMAINING) String... name) {
		Optional<ClusterMember> member = this.node.member(String.join("/", name));
		if (member.isEmpty()) {
			return new ForgetDescriptor(Outcome.UNKNOWN, "There is no member with this name.");
		}
		if (!member.get().status().isPresent() && Waiting.of(this.node.membership().forget(member.get().name()),
				"The member could not be forgotten")) {
			return new ForgetDescriptor(Outcome.FORGOTTEN, "The member was forgotten.");
		}
		// looked up again, because it may have returned or been removed in the meantime
		return this.node.member(member.get().name())
			.map((now) -> new ForgetDescriptor(Outcome.REFUSED,
					"The member is " + now.status().serfName()
							+ "; only a failed or left one other than this member itself can be forgotten."))
			.orElseGet(() -> new ForgetDescriptor(Outcome.UNKNOWN, "There is no member with this name any more."));
	}

	/**
	 * Outcome of a request to forget a member.
	 *
	 * @param outcome the outcome
	 * @param reason a description of the outcome
	 */
	public record ForgetDescriptor(Outcome outcome, String reason) implements OperationResponseBody {

		/** Outcome of a request to forget a member. */
		public enum Outcome {

			/** The member was forgotten. */
			FORGOTTEN,
			/** There is no member with this name. */
			UNKNOWN,
			/** The member is present; only failed and left ones can be forgotten. */
			REFUSED

		}

	}

}
