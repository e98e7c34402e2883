package io.membership.nemesis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

import io.membership.testing.RequiresGoMemberlist;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Real members of three kinds outlive real faults. The build has a few of the faults;
 * {@code -Dnemesis=all} has them all, {@code -Dnemesis=halves,loss} some. The folder
 * {@code target/nemesis} keeps the timeline and the logs.
 */
@RequiresVirtualNetwork
@RequiresProgram("serf")
@RequiresGoMemberlist
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class NemesisTests {

	private static final Set<Fault> IN_EVERY_BUILD = EnumSet.of(Fault.HALVES, Fault.PAUSE, Fault.KILLED_HALF);

	private NemesisCluster cluster;

	@BeforeAll
	void start() throws IOException {
		Path parent = Files.createDirectories(Path.of(System.getProperty("basedir", ""), "target", "nemesis"));
		this.cluster = new NemesisCluster(Files.createTempDirectory(parent, "run-"), Program.JAVA, Program.SERF,
				Program.JAVA, Program.GO, Program.JAVA, Program.SERF);
		this.cluster.start(this.cluster.nodes());
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	static Set<Fault> faults() {
		String chosen = System.getProperty("nemesis", "");
		if (chosen.equals("all")) {
			return EnumSet.allOf(Fault.class);
		}
		return chosen.isEmpty() ? IN_EVERY_BUILD
				: Arrays.stream(chosen.toUpperCase(Locale.ROOT).split(","))
					.map(Fault::valueOf)
					.collect(Collectors.toCollection(() -> EnumSet.noneOf(Fault.class)));
	}

	@ParameterizedTest
	@MethodSource("faults")
	void membersReportAccuratelyAndAgreeAfterAFault(Fault fault, TestReporter reporter) {
		this.cluster.awaitAgreement();
		fault.strike(this.cluster);
		reporter.publishEntry(fault + ": agreement after", this.cluster.awaitAgreement().toMillis() + " ms");
		this.cluster.awaitEvents();
		assertThat(this.cluster.history().takeErrors()).isEmpty();
	}

}
