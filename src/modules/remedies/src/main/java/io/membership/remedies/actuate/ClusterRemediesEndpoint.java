package io.membership.remedies.actuate;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.remedies.Remedies;
import io.membership.remedies.RemedyEvent;
import io.membership.remedies.RemedyStatus;
import io.membership.remedies.RemedyStep;
import io.membership.spring.actuate.Answers;
import io.membership.spring.actuate.BadRequestException;
import io.membership.spring.actuate.ErrorDescriptor;
import io.membership.spring.actuate.Waiting;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * Actuator endpoint to inspect, pause and resume remediation. Read-only unless {@code
 * management.endpoint.clusterremedies.access} is {@code unrestricted}.
 *
 * @since 0.1.0
 */
@WebEndpoint(id = "clusterremedies", defaultAccess = Access.READ_ONLY)
public final class ClusterRemediesEndpoint implements AopInfrastructureBean {

	private static final List<String> OPERATIONS = List.of("pause", "resume");

	private final Remedies remedies;

	/**
	 * Creates the endpoint.
	 * @param remedies the remedies of the local member
	 */
	public ClusterRemediesEndpoint(Remedies remedies) {
		this.remedies = remedies;
	}

	/**
	 * Returns the active remediations and the recent events of the cluster.
	 * @return the local member's view
	 */
	@ReadOperation
	@RegisterReflectionForBinding({ Description.class, ErrorDescriptor.class })
	public Description remedies() {
		return Description.of(this.remedies.status());
	}

	/**
	 * Pauses or resumes remediation in the whole cluster.
	 * @param operation {@code pause} or {@code resume}
	 * @param reason the reason to record in the history
	 * @return 200 with the updated status, or 400 if the operation is unknown
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> change(@Selector String operation, String reason) {
		return Answers.orBadRequest(() -> {
			CompletableFuture<@Nullable Void> done = switch (operation) {
				case "pause" -> this.remedies.pause(reason);
				case "resume" -> this.remedies.resume(reason);
				default -> throw new BadRequestException("Unknown operation '" + operation + "'.", OPERATIONS);
			};
			Waiting.of(done, "Failed to pause or resume remedies");
			return Description.of(this.remedies.status());
		});
	}

	/**
	 * The local member's view of remediation.
	 *
	 * @param dryRun whether steps are only reported
	 * @param paused whether an operator has paused all remedies
	 * @param actor the name of the acting member; {@code null} while all members are
	 * healthy
	 * @param members number of members that have not left
	 * @param unhealthy number of members that are unhealthy or suspected
	 * @param allowed how many members may be unhealthy before remediation is suspended
	 * @param remediations the active remediations
	 * @param history the recent events, newest first
	 */
	public record Description(boolean dryRun, boolean paused, @Nullable String actor, int members, int unhealthy,
			int allowed, List<RemedyStatus.Remediation> remediations,
			List<Event> history) implements OperationResponseBody {

		static Description of(RemedyStatus status) {
			List<Event> history = status.history().stream().map(Event::of).toList();
			return new Description(status.dryRun(), status.paused(), textOrNull(status.actor()), status.members(),
					status.unhealthy(), status.allowed(), status.remediations(), newestFirst(history));
		}

		private static List<Event> newestFirst(List<Event> events) {
			return IntStream.rangeClosed(1, events.size())
				.mapToObj((back) -> events.get(events.size() - back))
				.toList();
		}

	}

	/**
	 * An event in the history.
	 *
	 * @param at the time of the event, by the acting member's clock
	 * @param kind the kind of event
	 * @param member the name of the affected member, if the event concerns one
	 * @param step the step, if the event concerns one
	 * @param remedy name of the remedy, if the event concerns one
	 * @param reason a human-readable reason
	 * @param actor the name of the acting member
	 */
	public record Event(Instant at, String kind, @Nullable String member, @Nullable String step,
			@Nullable String remedy, @Nullable String reason, String actor) {

		static Event of(RemedyEvent event) {
			RemedyStep step = event.step();
			return new Event(event.at(), event.kind().text(), textOrNull(event.member()),
					(step != null) ? step.text() : null, textOrNull(event.remedy()), textOrNull(event.reason()),
					event.actor());
		}

	}

	private static @Nullable String textOrNull(String text) {
		return text.isEmpty() ? null : text;
	}

}
