package io.membership.remedies;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.agent.handler.EventHandlerSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Runs real programs for a member that exists in the test only. */
@EnabledOnOs({ OS.LINUX, OS.MAC })
class ProgramRemedyTests {

	private static final EventHandlerSettings SHELL = new EventHandlerSettings(true, Duration.ofSeconds(20), 1, 1,
			List.of());

	private static final ClusterMember UNHEALTHY = new ClusterMember("target\nnode",
			new InetSocketAddress("10.0.0.3", 7946), Map.of("role", "web"), MemberStatus.FAILED, false, Instant.EPOCH,
			1, new ProtocolVersions(1, 5, 2, 2, 5, 5), null);

	@TempDir
	private Path folder;

	@Test
	void aProgramIsToldWhichMemberIsUnhealthy() throws Exception {
		Path out = this.folder.resolve("out");
		ProgramRemedy remedy = new ProgramRemedy("restart", () -> "self",
				Map.of(RemedyStep.RECOVER, "{ env | grep ^SERF_ | sort; cat; } > " + out), SHELL);
		assertThat(remedy.steps()).containsExactly(RemedyStep.RECOVER);
		remedy.recover(UNHEALTHY).toCompletableFuture().join();
		assertThat(Files.readString(out)).isEqualTo("""
				SERF_EVENT=remedy-recover
				SERF_REMEDY_ADDRESS=10.0.0.3:7946
				SERF_REMEDY_MEMBER=target\\nnode
				SERF_SELF_NAME=self
				target\\nnode	10.0.0.3	web	role=web
				""");
	}

	@Test
	void aProgramThatFailsOrHangsHasFailed() {
		ProgramRemedy remedy = new ProgramRemedy("restart", () -> "self",
				Map.of(RemedyStep.ISOLATE, "echo no such host >&2; exit 3", RemedyStep.RECOVER, "sleep 1000"),
				new EventHandlerSettings(true, Duration.ofSeconds(1), 1, 1, List.of()));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> remedy.isolate(UNHEALTHY).toCompletableFuture().join())
			.withMessageContaining("exit code 3: no such host");
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> remedy.recover(UNHEALTHY).toCompletableFuture().join())
			.withMessageContaining("killed, because it took longer than PT1S");
	}

	@Test
	void aScriptIsCheckedAtTheStart() {
		assertThatIllegalArgumentException().isThrownBy(() -> new ProgramRemedy("restart", () -> "self",
				Map.of(RemedyStep.RECOVER, "restart 'x"), EventHandlerSettings.DEFAULT));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new ProgramRemedy("restart", () -> "self", Map.of(), EventHandlerSettings.DEFAULT));
	}

}
