package io.membership.gossip.internal.probe;

import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.ExtensionVectors;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ExitWatchVectorTests {

	@Test
	void theRequestAndTheReplyMatchTheirVectors() throws WireException {
		Message request = new ExtensionMessage(ExtensionMessage.Kind.WATCH, ExitWatch.encodeRequest("a", true));
		Message reply = ExitWatch.createReply(ExtensionVectors.RUN);
		assertThat(ExtensionVectors.stream("watch-request")).usingRecursiveComparison().isEqualTo(request);
		assertThat(ExtensionVectors.stream("watch-reply")).usingRecursiveComparison().isEqualTo(reply);
		assertThat(MessageCodec.encodeStream(request)).isEqualTo(ExtensionVectors.bytes("watch-request"));
		assertThat(MessageCodec.encodeStream(reply)).isEqualTo(ExtensionVectors.bytes("watch-reply"));
	}

}
