package io.membership.channel;

import io.membership.testing.GoldenVectors;

/** The golden vectors of topics and channels. */
public final class ChannelVectors {

	private ChannelVectors() {
	}

	public static byte[] bytes(String name) {
		return GoldenVectors.bytes("channels", name);
	}

}
