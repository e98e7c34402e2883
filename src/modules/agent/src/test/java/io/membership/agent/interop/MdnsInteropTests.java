package io.membership.agent.interop;

import java.nio.file.Path;
import java.util.List;

import io.membership.testing.JavaCommand;
import io.membership.testing.PrivateNetwork;
import io.membership.testing.ProgramResult;
import io.membership.testing.Requirement;
import io.membership.testing.RequiresProgram;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Real Serf agents, started with {@code -discover}, and our members find each other by
 * multicast DNS in a {@link PrivateNetwork}. A member withstands a hostile host there.
 */
@RequiresProgram("serf")
class MdnsInteropTests {

	private static final String CLASS_PATH = System.getProperty("java.class.path");

	@TempDir
	private Path folder;

	@Test
	void serfAgentsAndOurMembersFindEachOther() {
		assertSucceeds(JavaCommand.of("-cp", CLASS_PATH, MdnsScenario.class.getName(), this.folder.toString()));
	}

	@Test
	@Verifies("bound-mdns-datagrams")
	void aHostOnTheLinkFillsNeitherTheHeapNorTheLog() {
		assertSucceeds(JavaCommand.of("-Xmx32m", "-XX:+ExitOnOutOfMemoryError", "-cp", CLASS_PATH,
				MdnsFloodScenario.class.getName()));
	}

	private static void assertSucceeds(List<String> command) {
		ConditionEvaluationResult possible = Requirement.evaluate(PrivateNetwork.missingRequirement());
		assumeFalse(possible.isDisabled(), () -> possible.getReason().orElse(""));
		ProgramResult result = PrivateNetwork.run(command);
		assertThat(result.exitCode()).as(result::output).isZero();
	}

}
