package io.membership.spring.observation;

import java.util.Map;

import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import org.jspecify.annotations.Nullable;

/**
 * A call of an annotated method for a message. The carrier holds the sender's W3C
 * traceparent header, if the message has one.
 *
 * @since 0.1.0
 */
public final class MessageProcessObservationContext extends ReceiverContext<Map<String, String>> {

	private final ObservedMessageType type;

	private final @Nullable String cluster;

	private final @Nullable String messageName;

	private final String method;

	/**
	 * Creates the context.
	 * @param type the type of the message
	 * @param cluster value of the key {@code membership.cluster}, {@code null} for none
	 * @param messageName name that the method declares, or {@code null} if it takes all
	 * names
	 * @param method the method, as {@code Class.method}
	 * @param traceParent the span of the sender, or {@code null} for none
	 */
	public MessageProcessObservationContext(ObservedMessageType type, @Nullable String cluster,
			@Nullable String messageName, String method, @Nullable String traceParent) {
		super((headers, name) -> headers.get(name), (type == ObservedMessageType.QUERY) ? Kind.SERVER : Kind.CONSUMER);
		setCarrier((traceParent != null) ? Map.of(MessageSendObservationContext.TRACE_PARENT, traceParent) : Map.of());
		this.type = type;
		this.cluster = cluster;
		this.messageName = messageName;
		this.method = method;
	}

	/**
	 * Returns what the message is.
	 * @return an event, a query or the change of a service
	 */
	public ObservedMessageType getType() {
		return this.type;
	}

	/**
	 * Returns the name of the cluster, as the meters have it.
	 * @return the name, or {@code null} if the meters have no tag
	 * {@code membership.cluster}
	 */
	public @Nullable String getCluster() {
		return this.cluster;
	}

	/**
	 * Returns the name of the user event, query or service.
	 * @return a name that the method declares, or {@code null} if it takes all names
	 */
	public @Nullable String getMessageName() {
		return this.messageName;
	}

	/**
	 * Returns the method that handles the message.
	 * @return its name, as {@code Class.method}
	 */
	public String getMethod() {
		return this.method;
	}

}
