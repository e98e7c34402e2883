package io.membership.spring.internal.actuate;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.Keyring;
import io.membership.cluster.Cluster;
import io.membership.cluster.keys.KeyManager;
import io.membership.cluster.keys.KeyResult;
import io.membership.cluster.keys.KeyRotation;
import io.membership.spring.internal.spi.EndpointOperations;
import io.membership.spring.internal.spi.ErrorDescriptor;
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
 * Endpoint that lists and changes the encryption keys of the whole cluster. No response
 * contains a key, only its {@linkplain Keyring#fingerprint fingerprint}. Read-only unless
 * {@code management.endpoint.clusterkeys.access} is {@code unrestricted}.
 */
@WebEndpoint(id = "clusterkeys", defaultAccess = Access.READ_ONLY)
public final class ClusterKeysEndpoint implements AopInfrastructureBean {

	private static final List<String> OPERATIONS = List.of("install", "use", "remove", "rotate");

	/** Each key operation is one query, and a rotation consists of several. */
	private static final Duration OPERATION_TIMEOUT = Duration.ofMinutes(5);

	private static final String FAILURE_MESSAGE = "The key operation failed or timed out";

	private final Cluster cluster;

	public ClusterKeysEndpoint(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Lists the keys of all members.
	 * @return 200 with the keys by fingerprint
	 */
	@ReadOperation
	@RegisterReflectionForBinding({ Keys.class, ErrorDescriptor.class })
	public WebEndpointResponse<OperationResponseBody> keys() {
		return EndpointOperations.okOrBadRequest(() -> Keys
			.of(EndpointOperations.await(this.cluster.keys().list(), OPERATION_TIMEOUT, FAILURE_MESSAGE), ""));
	}

	/**
	 * Changes the keys of all members.
	 * @param operation {@code install}, {@code use}, {@code remove} or {@code rotate}
	 * @param key the key in Base64
	 * @param gone names of failed members that a rotation does not wait for; {@code null}
	 * for none
	 * @return 200 with the members' answers, even if some of them failed; 400 if the key
	 * is invalid
	 */
	@WriteOperation
	@RegisterReflectionForBinding(Rotation.class)
	public WebEndpointResponse<OperationResponseBody> change(@Selector String operation, String key,
			@Nullable List<String> gone) {
		return EndpointOperations.okOrBadRequest(() -> {
			KeyManager keys = this.cluster.keys();
			return switch (operation) {
				case "install" ->
					Keys.of(EndpointOperations.await(keys.install(key), OPERATION_TIMEOUT, FAILURE_MESSAGE), key);
				case "use" -> Keys.of(EndpointOperations.await(keys.use(key), OPERATION_TIMEOUT, FAILURE_MESSAGE), key);
				case "remove" ->
					Keys.of(EndpointOperations.await(keys.remove(key), OPERATION_TIMEOUT, FAILURE_MESSAGE), key);
				case "rotate" ->
					Rotation.of(EndpointOperations.await(keys.rotate(key, (gone != null) ? gone : List.of()),
							OPERATION_TIMEOUT, FAILURE_MESSAGE), key);
				default -> throw new BadRequestException("Unknown operation '" + operation + "'.", OPERATIONS);
			};
		});
	}

	/** Hides the key in a member's message, which may quote it. */
	private static String maskKey(String text, String key) {
		return key.isBlank() ? text : text.replace(key.strip(), "******");
	}

	/**
	 * The members' answers.
	 *
	 * @param members number of members that had to answer
	 * @param answers number of members that answered
	 * @param errors number of members that reported a failure
	 * @param error the error of the operation, if any
	 * @param keys the keys, for a list request
	 * @param messages messages of members, untrusted text
	 * @param missing members that did not answer
	 */
	public record Keys(int members, int answers, int errors, @Nullable String error, List<Key> keys,
			Map<String, String> messages, List<String> missing) implements OperationResponseBody {

		static Keys of(KeyResult result, String key) {
			List<Key> keys = new TreeMap<>(result.keys()).entrySet()
				.stream()
				.map((entry) -> new Key(fingerprint(entry.getKey()), entry.getValue(),
						result.primaryKeys().getOrDefault(entry.getKey(), 0)))
				.toList();
			Map<String, String> messages = new TreeMap<>();
			result.messages().forEach((member, message) -> messages.put(member, maskKey(message, key)));
			return new Keys(result.members(), result.answers(), result.errors(), result.error(), keys, messages,
					result.missing());
		}

		/** Returns the fingerprint of a key in an answer, which is untrusted text. */
		private static String fingerprint(String key) {
			try {
				return Keyring.fingerprint(Base64.getDecoder().decode(key));
			}
			catch (IllegalArgumentException ex) {
				return "unreadable";
			}
		}

	}

	/**
	 * A key.
	 *
	 * @param fingerprint its {@linkplain Keyring#fingerprint fingerprint}
	 * @param members number of members that have it
	 * @param primary number of members that encrypt with it
	 */
	public record Key(String fingerprint, int members, int primary) {

	}

	/**
	 * The outcome of a rotation.
	 *
	 * @param complete whether it is complete
	 * @param phase the last phase that was started
	 * @param problem the reason why it stopped, if it did
	 * @param because names of the members that stopped it
	 * @param steps the steps executed
	 */
	public record Rotation(boolean complete, String phase, @Nullable String problem, List<String> because,
			List<KeyRotation.Step> steps) implements OperationResponseBody {

		static Rotation of(KeyRotation rotation, String key) {
			String problem = rotation.problem();
			return new Rotation(rotation.complete(), rotation.phase().name(),
					(problem != null) ? maskKey(problem, key) : null, rotation.notAnswered(), rotation.steps());
		}

	}

}
