package io.membership.gossip.internal.send;

import io.membership.internal.spi.WireException;
import io.membership.internal.wire.ExtensionVectors;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RecipientVectorTests {

	@Test
	void theRecipientOfAPacketMatchesItsVector() throws WireException {
		assertThat(Recipient.encode("b")).isEqualTo(ExtensionVectors.bytes("recipient"));
		assertThat(Recipient.isOtherThan("b", ExtensionVectors.packet("recipient"))).isFalse();
		assertThat(Recipient.isOtherThan("a", ExtensionVectors.packet("recipient"))).isTrue();
	}

}
