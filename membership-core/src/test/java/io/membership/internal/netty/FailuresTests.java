package io.membership.internal.netty;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Stream;

import javax.crypto.AEADBadTagException;
import javax.net.ssl.SSLException;

import io.membership.gossip.internal.send.Streams;
import io.netty.handler.codec.DecoderException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A failed connection names the address and the reason once, whatever the socket says.
 */
class FailuresTests {

	private static final InetSocketAddress TARGET = new InetSocketAddress("10.0.0.1", 7946);

	static Stream<IOException> unreachable() {
		// as Netty's native transport throws it, and as it arrives after that
		return Stream.of(new NoRouteToHostException(), new NoRouteToHostException("null: /10.0.0.1:7946"),
				new NoRouteToHostException("No route to host"), new ConnectException("No route to host"));
	}

	@ParameterizedTest
	@MethodSource("unreachable")
	void aHostWithoutARouteIsReportedWithThatReason(IOException cause) {
		assertThat(Failures.connectFailed(TARGET, cause))
			.hasMessage("cannot connect to 10.0.0.1:7946: no route to host")
			.hasCause(cause);
	}

	@Test
	void theMessageOfTheSystemIsReportedWithoutTheSystemCall() {
		assertThat(
				Failures.bindFailed(TARGET, "UDP", new IOException("bind(..) failed with error(-98): Address in use")))
			.hasMessage("cannot bind 10.0.0.1:7946 (UDP): address in use");
		assertThat(Failures.connectionBroken(TARGET, new SocketException("Connection reset")))
			.hasMessage("connection to 10.0.0.1:7946 failed: connection reset");
	}

	@Test
	void aTlsErrorThatQuotesThePeerIsEscapedWhenItIsReportedAsABrokenConnection() {
		assertThat(Failures.connectionBroken(TARGET, new SSLException("bad name: a\nb", new IOException())))
			.hasMessage("connection to 10.0.0.1:7946 failed: bad name: a\\nb");
	}

	@Test
	void aRefusalIsRecognizedInAnyLanguage() {
		assertThat(Failures.connectFailed(TARGET, new ConnectException("Verbindungsaufbau abgelehnt")))
			.matches(Streams::isConnectionRefused);
	}

	@Test
	void otherErrorsAreNotRefusalsRegardlessOfTheirMessage() {
		assertThat(List.of(new NoRouteToHostException("refused"), new SocketException("refused"),
				new BindException("refused")))
			.noneMatch((cause) -> Streams.isConnectionRefused(Failures.connectFailed(TARGET, cause)));
	}

	@Test
	void aDamagedTlsRecordIsReportedAsABrokenConnection() {
		assertThat(List.of(new SSLException("Tag mismatch", new AEADBadTagException()),
				new SSLException("Received fatal alert: bad_record_mac")))
			.allSatisfy((cause) -> assertThat(Failures.connectionBroken(TARGET, new DecoderException(cause)))
				.isInstanceOf(SocketException.class)
				.hasMessageStartingWith("connection to 10.0.0.1:7946 failed"));
	}

}
