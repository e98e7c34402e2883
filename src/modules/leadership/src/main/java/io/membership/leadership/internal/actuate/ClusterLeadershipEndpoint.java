package io.membership.leadership.internal.actuate;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.session.Candidacies;
import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.table.Lock;
import io.membership.leadership.internal.table.LockTable;
import io.membership.leadership.internal.table.Session;
import io.membership.leadership.internal.voter.VoterRunner;
import io.membership.spring.internal.actuate.ErrorDescriptor;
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
import org.springframework.util.Assert;

/**
 * Exposes voters, sessions and roles, and transfers leadership. Read-only unless {@code
 * management.endpoint.clusterleadership.access} is {@code unrestricted}.
 */
@WebEndpoint(id = "clusterleadership", defaultAccess = Access.READ_ONLY)
public final class ClusterLeadershipEndpoint implements AopInfrastructureBean {

	private final Candidacies candidacies;

	private final VoterConnection connection;

	private final Optional<VoterRunner> voter;

	public ClusterLeadershipEndpoint(Candidacies candidacies, VoterConnection connection, Optional<VoterRunner> voter) {
		this.candidacies = candidacies;
		this.connection = connection;
		this.voter = voter;
	}

	/**
	 * Returns the voters' state.
	 * @param consistency name of a {@link Consistency}; by default the one that needs no
	 * leader
	 * @return 200 with the state; 400 if there is no such consistency; 503 with the
	 * reason if no voter can answer
	 */
	@ReadOperation
	@RegisterReflectionForBinding({ Description.class, ErrorDescriptor.class })
	public WebEndpointResponse<OperationResponseBody> leadership(@Nullable String consistency) {
		try {
			Consistency wanted = (consistency != null) ? Consistency.valueOf(consistency.toUpperCase(Locale.ROOT))
					: Consistency.STALE;
			return new WebEndpointResponse<>(describeTable(this.connection.read(wanted)));
		}
		catch (IllegalArgumentException ex) {
			return badRequest("Unknown consistency.", "consistent", "leased", "stale");
		}
		catch (IOException ex) {
			return serviceUnavailable("No voter can answer: " + ex.getMessage());
		}
	}

	/**
	 * Changes the leadership.
	 * @param operation {@code yield} relinquishes a role of this member, and
	 * {@code transfer}, sent to the leading voter, makes another voter the leading one
	 * @param name name of the role, or id of the voter
	 * @return 200 with the new state; 400 with the reason if that is not possible; 503 if
	 * the voters did not confirm it
	 */
	@WriteOperation
	public WebEndpointResponse<OperationResponseBody> change(@Selector String operation, String name) {
		try {
			switch (operation) {
				case "yield" -> yieldRole(name);
				case "transfer" -> requireVoter().transferLead(name);
				default -> {
					return badRequest("Unknown operation.", "yield", "transfer");
				}
			}
			return leadership(null);
		}
		catch (IllegalArgumentException ex) {
			return badRequest(String.valueOf(ex.getMessage()));
		}
		catch (IOException ex) {
			return serviceUnavailable("The voters did not confirm the operation: " + ex.getMessage());
		}
	}

	private void yieldRole(String role) {
		Assert.isTrue(this.candidacies.isLeader(role),
				"This member does not hold that role. Send the request to its leader.");
		this.candidacies.yield(role);
	}

	private VoterRunner requireVoter() {
		return this.voter.orElseThrow(() -> new IllegalArgumentException("This member is not a voter."));
	}

	private static WebEndpointResponse<OperationResponseBody> badRequest(String error, String... known) {
		return new WebEndpointResponse<>(new ErrorDescriptor(error, List.of(known)),
				WebEndpointResponse.STATUS_BAD_REQUEST);
	}

	private static WebEndpointResponse<OperationResponseBody> serviceUnavailable(String error) {
		return new WebEndpointResponse<>(new ErrorDescriptor(error, List.of()),
				WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE);
	}

	private Description describeTable(LockTable table) {
		Map<Long, Session> sessions = table.sessions()
			.stream()
			.collect(Collectors.toMap(Session::id, Function.identity()));
		List<HeldRole> roles = table.locks()
			.stream()
			.map((lock) -> HeldRole.of(lock, sessions.get(lock.session())))
			.toList();
		List<String> members = table.sessions().stream().map(Session::member).sorted().toList();
		return new Description(this.voter.map(VoterState::of).orElse(null), members, roles);
	}

	/**
	 * State of the voters.
	 *
	 * @param voter the voter of this member; {@code null} if it is not a voter
	 * @param sessions names of the members that have a session
	 * @param roles the roles that are not free
	 */
	public record Description(@Nullable VoterState voter, List<String> sessions,
			List<HeldRole> roles) implements OperationResponseBody {

	}

	/**
	 * The voter of this member.
	 *
	 * @param id its id
	 * @param problem why it does not run; empty if it runs
	 * @param leading whether it leads the voters
	 * @param leadingVoter id of the leading voter, if it knows one
	 * @param term number of the latest election
	 * @param applied number of entries in the log that it has applied
	 * @param voters ids of all voters
	 */
	public record VoterState(String id, String problem, boolean leading, @Nullable String leadingVoter, long term,
			long applied, List<String> voters) {

		static VoterState of(VoterRunner runner) {
			ConsensusVoter.Status status = runner.status();
			return new VoterState(runner.id(), runner.problem(), status.leading(), status.leader(), status.term(),
					status.lastAppliedIndex(), status.voters());
		}

	}

	/**
	 * A role that is taken.
	 *
	 * @param name its name
	 * @param member name of the member that holds it; {@code null} during the lock delay
	 * @param token fencing token of the latest holder
	 */
	public record HeldRole(String name, @Nullable String member, long token) {

		static HeldRole of(Lock lock, @Nullable Session session) {
			return new HeldRole(lock.name(), (session != null) ? session.member() : null, lock.token());
		}

	}

}
