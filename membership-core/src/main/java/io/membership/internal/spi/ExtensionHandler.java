package io.membership.internal.spi;

import java.net.InetSocketAddress;

import io.membership.ClusterMember;
import io.membership.MemberStatus;

/** A {@code ProtocolExtension} in one run of a member. Called on the event loop. */
public interface ExtensionHandler {

	/** The handler of a member without an extension. */
	ExtensionHandler NONE = new ExtensionHandler() {
	};

	/**
	 * Called for each change of another node in the gossip layer's table.
	 * @param node its name, its run and what it supports
	 */
	default void onNodeChanged(Capabilities node, InetSocketAddress address, MemberStatus status) {
	}

	/**
	 * Called for each change of a member as the application sees it.
	 * @param member the member after the change
	 * @param known {@code false} if it has been forgotten
	 */
	default void onMemberChanged(ClusterMember member, boolean known) {
	}

	/**
	 * Called with each message for the extension.
	 * @param message untrusted bytes
	 * @throws WireException if the message is malformed
	 */
	default void receive(ExtensionMessage message) throws WireException {
	}

	/**
	 * Called before the member leaves.
	 * @param then must be run when the other members have all messages
	 */
	default void flush(Runnable then) {
		then.run();
	}

	/** Called on the blocking executor when the event loop has stopped. */
	default void stop() {
	}

}
