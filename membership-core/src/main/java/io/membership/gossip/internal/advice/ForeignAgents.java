package io.membership.gossip.internal.advice;

import java.util.Map;

import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.Tags;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes Consul and Nomad agents by their tags. They answer a join with their state
 * and only then decide whether to accept the new member.
 */
public final class ForeignAgents {

	private ForeignAgents() {
	}

	/** Describes a node; {@code null} if it is neither a Consul nor a Nomad agent. */
	public static @Nullable String describe(Message.NodeState node) {
		try {
			Map<String, String> tags = Tags.decode(node.meta());
			String datacenter = tags.get("dc");
			if (datacenter == null || !tags.containsKey("build") || !tags.containsKey("vsn")) {
				return null;
			}
			return switch (tags.getOrDefault(Tags.ROLE, "")) {
				case "consul", "node" -> "a Consul agent of datacenter " + SafeText.of(datacenter);
				case "nomad" -> "a Nomad server";
				default -> null;
			};
		}
		catch (WireException ex) {
			return null;
		}
	}

}
