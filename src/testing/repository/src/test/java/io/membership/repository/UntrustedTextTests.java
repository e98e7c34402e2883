package io.membership.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

import io.membership.testing.UntrustedText;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Text of other members could forge log lines and control terminals. {@code SafeText}
 * escapes it.
 */
@Tag("checks")
class UntrustedTextTests {

	/** Types whose texts other members have chosen. */
	private static final Pattern CARRIERS = Pattern
		.compile("io\\.membership\\.(?:internal\\.wire\\.(?:Serf)?Message\\..*"
				+ "|(?:.*\\.)?(?:Member|NodeRecord|ClusterMember|MemberEntry|ReceivedQuery|IncomingQuery"
				+ "|QueryAnswer|SerfEvent\\..*|MemberDetails|DispatchedQuery|UserEvent|QueryEvent"
				+ "|NameConflictEvent|Peer|Delivery|ChannelMessage(?:\\..*)?|TopicPacket\\..*|ReceivedRemoteEvent"
				+ "|RemoteEventsLostEvent|CacheEviction|CatalogInstance|CatalogService|OwnerRecord|OwnerUpdate"
				+ "|Invocation|DnsMessage(?:\\..*)?))");

	@ParameterizedTest
	@MethodSource("io.membership.repository.PublishedModulesTests#modules")
	@Verifies("security-untrusted-text")
	void textFromOtherMembersIsEscapedBeforeItIsLoggedOrThrown(Path module) {
		assertThat(UntrustedText.findUnescapedUses(module.resolve("src/main/java"), CARRIERS.asMatchPredicate()))
			.isEmpty();
	}

	@Test
	void theSearchTracksTextThroughVariablesAndConcatenations(@TempDir Path folder) throws IOException {
		Files.writeString(folder.resolve("Example.java"), """
				import io.membership.internal.spi.SafeText;
				import org.slf4j.*;
				class Example {
					Logger logger = LoggerFactory.getLogger("x");
					record Peer(String name, int port, java.util.List<String> tags) { }
					void log(Peer peer, boolean is) {
						String copy = peer.name().strip();
						String safe = SafeText.of(peer.name());
						logger.info("safe {} {} {}", safe, peer.port(), peer.name().length());
						logger.atInfo().addKeyValue("a", peer.name()).log("a");
						logger.warn("b {}", copy);
						logger.warn("c " + (is ? "x" : peer.name()));
						logger.warn("d {}", String.join(",", peer.tags()));
						throw new IllegalStateException("e " + copy + safe);
					}
				}
				""");
		assertThat(UntrustedText.findUnescapedUses(folder, "Example.Peer"::equals))
			.extracting((leak) -> leak.substring(0, leak.indexOf(": ")))
			.containsExactly("Example.java:10", "Example.java:11", "Example.java:12", "Example.java:13",
					"Example.java:14");
	}

}
