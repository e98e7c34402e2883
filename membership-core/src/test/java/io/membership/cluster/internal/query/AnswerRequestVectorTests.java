package io.membership.cluster.internal.query;

import io.membership.wire.ExtensionVectors;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import io.membership.wire.WireException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class AnswerRequestVectorTests {

	@Test
	void theRequestForALargeAnswerMatchesItsVector() throws WireException {
		AnswerRequest request = new AnswerRequest(300, 0xffffffffL);
		assertThat(AnswerRequest.decode(((Message.Extension) ExtensionVectors.stream("answer-request")).body()))
			.isEqualTo(request);
		assertThat(MessageCodec.encodeStream(new Message.Extension(Message.Extension.Kind.REQUEST, request.encode())))
			.isEqualTo(ExtensionVectors.bytes("answer-request"));
	}

}
