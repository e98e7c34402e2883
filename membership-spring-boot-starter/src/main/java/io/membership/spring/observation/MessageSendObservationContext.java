package io.membership.spring.observation;

import java.util.HashMap;
import java.util.Map;

import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import org.jspecify.annotations.Nullable;

/**
 * A message that the application sends. A tracer puts the span into the carrier, under
 * the names of HTTP headers; only {@value #TRACE_PARENT} is sent with the message.
 *
 * @since 0.1.0
 */
public final class MessageSendObservationContext extends SenderContext<Map<String, String>> {

	/** Name of the W3C trace context header. */
	static final String TRACE_PARENT = "traceparent";

	private final ObservedMessageType type;

	private final @Nullable String cluster;

	private final String messageName;

	private @Nullable Integer answers;

	/**
	 * Creates the context.
	 * @param type the type of the message
	 * @param cluster value of the key {@code membership.cluster}, {@code null} for none
	 * @param messageName name of the user event or query
	 */
	public MessageSendObservationContext(ObservedMessageType type, @Nullable String cluster, String messageName) {
		super((headers, name, value) -> {
			if (headers != null) {
				headers.put(name, value);
			}
		}, (type == ObservedMessageType.QUERY) ? Kind.CLIENT : Kind.PRODUCER);
		this.type = type;
		this.cluster = cluster;
		this.messageName = messageName;
		setCarrier(new HashMap<>());
	}

	/**
	 * Returns what the message is.
	 * @return an event or a query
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
	 * Returns the name of the user event or query.
	 * @return the name, which the application has chosen
	 */
	public String getMessageName() {
		return this.messageName;
	}

	/**
	 * Returns the number of answers to a query.
	 * @return the number, or {@code null} before the end and for a user event
	 */
	public @Nullable Integer getAnswers() {
		return this.answers;
	}

	/** Records the number of answers to a query. */
	public void setAnswers(int answers) {
		this.answers = answers;
	}

}
