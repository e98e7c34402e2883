package io.membership.cluster;

import io.membership.internal.spi.SafeText;

/**
 * A member's answer to a query.
 *
 * @param from name of the member, untrusted text
 * @param payload its answer; not copied, do not modify it
 * @since 0.1.0
 */
public record QueryAnswer(String from, byte[] payload) {

	@Override
	public String toString() {
		return "QueryAnswer[" + SafeText.of(this.from) + ", " + this.payload.length + " bytes]";
	}

}
