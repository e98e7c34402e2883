package io.membership.bus;

import java.util.Map;

import io.membership.internal.spi.SafeText;
import io.membership.spring.internal.spi.ModuleEvent;

import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ConcurrentReferenceHashMap.ReferenceType;

/**
 * Published for each {@link RemoteEvent} received from another member. Listeners for the
 * payload type receive both local and remote events; listen for this type to receive only
 * remote events or to identify the sender.
 *
 * @param <T> type of the payload
 * @since 0.1.0
 */
@ModuleEvent
public final class ReceivedRemoteEvent<T> extends PayloadApplicationEvent<T> {

	/** The entries are weak, so that they pin no class loader. */
	private static final Map<Class<?>, ResolvableType> typesByPayload = new ConcurrentReferenceHashMap<>(16,
			ReferenceType.WEAK);

	private final String member;

	/**
	 * Creates the event.
	 * @param source the object that received the event
	 * @param member the name of the sender
	 * @param payload the event that was received
	 */
	public ReceivedRemoteEvent(Object source, String member, T payload) {
		super(source, payload);
		this.member = member;
	}

	/**
	 * Returns the name of the member that published the event.
	 * @return the member name (untrusted)
	 */
	public String getMember() {
		return this.member;
	}

	@Override
	public ResolvableType getResolvableType() {
		if (getPayload() instanceof ResolvableTypeProvider) {
			return super.getResolvableType();
		}
		ResolvableType type = typesByPayload.get(getPayload().getClass());
		if (type == null) {
			type = super.getResolvableType();
			typesByPayload.put(getPayload().getClass(), type);
		}
		return type;
	}

	@Override
	public String toString() {
		return "ReceivedRemoteEvent[" + getPayload().getClass().getName() + " from " + SafeText.of(this.member) + "]";
	}

}
