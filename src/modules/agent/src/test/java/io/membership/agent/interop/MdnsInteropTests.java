package io.membership.agent.interop;

import java.nio.file.Path;
import java.util.List;

import io.membership.testing.PrivateNetwork;
import io.membership.testing.ProgramResult;
import io.membership.testing.Requirement;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Real Serf agents, started with {@code -discover}, and our members find each other by
 * multicast DNS in a {@link PrivateNetwork}.
 */
@RequiresProgram("serf")
class MdnsInteropTests {

	@TempDir
	private Path folder;

	@Test
	void serfAgentsAndOurMembersFindEachOther() {
		ConditionEvaluationResult possible = Requirement.evaluate(PrivateNetwork.missingRequirement());
		assumeFalse(possible.isDisabled(), () -> possible.getReason().orElse(""));
		ProgramResult result = PrivateNetwork
			.run(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
					System.getProperty("java.class.path"), MdnsScenario.class.getName(), this.folder.toString()));
		assertThat(result.exitCode()).as(result::output).isZero();
	}

}
