package io.membership.sample.memberlist;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.testing.GoEvent;
import io.membership.testing.GoProcess;
import io.membership.testing.RequiresGoMemberlist;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** The sample in a process of its own, beside members of Go's memberlist. */
class MemberlistApplicationTests {

	@Test
	@RequiresGoMemberlist
	void membersWrittenInJavaAndInGoListEachOtherAndExchangeMessages() throws Exception {
		try (GoProcess first = GoProcess.start("go-1", List.of("-name=go-1"));
				GoProcess second = GoProcess.start("go-2", List.of("-name=go-2"))) {
			second.call("join", Map.of("addresses", List.of(address(first))));
			try (TestProcess sample = start("--name=java-1", "--port=0", "--interval=1", address(first))) {
				eventually(() -> assertThat(sample.log()).contains(
						"3 members: go-1 " + address(first) + ", go-2 " + address(second) + ", java-1 127.0.0.1:"));
				eventually(() -> assertThat(messages(first)).contains("hello from java-1"));
				eventually(() -> assertThat(messages(second)).contains("hello from java-1"));
				first.call("send", Map.of("to", "java-1", "reliable", true, "payload",
						Base64.getEncoder().encodeToString("hello from go-1".getBytes(StandardCharsets.UTF_8))));
				eventually(() -> assertThat(sample.log()).contains("received: hello from go-1"));
				sample.terminate();
				sample.awaitExit();
				eventually(() -> assertThat(left(first)).containsExactly("java-1 left"));
			}
		}
	}

	@Test
	void aWrongArgumentIsReportedAndTheOptionsAreExplained() throws Exception {
		try (TestProcess sample = start("--port=many")) {
			assertThat(sample.awaitExit()).isEqualTo(2);
			assertThat(sample.log()).contains("Not a number from 0 to 65535: --port=many").contains("--interval");
		}
	}

	private static TestProcess start(String... arguments) throws Exception {
		Path log = TestProcess.newLogFolder("members").resolve("java-1.log");
		return TestProcess.start("java-1", log, Stream
			.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m", "-cp",
					System.getProperty("java.class.path"), MemberlistApplication.class.getName()), Stream.of(arguments))
			.toList());
	}

	private static String address(GoProcess peer) {
		return Addresses.format(peer.address());
	}

	private static List<String> messages(GoProcess peer) {
		return peer.events()
			.stream()
			.filter(GoEvent.Message.class::isInstance)
			.map((event) -> new String(((GoEvent.Message) event).payload(), StandardCharsets.UTF_8))
			.toList();
	}

	private static List<String> left(GoProcess peer) {
		return peer.events()
			.stream()
			.filter(GoEvent.Membership.class::isInstance)
			.map(GoEvent.Membership.class::cast)
			.filter((event) -> event.kind() == GoEvent.Kind.LEAVE)
			.map((event) -> event.node().name() + " " + event.node().state())
			.toList();
	}

}
