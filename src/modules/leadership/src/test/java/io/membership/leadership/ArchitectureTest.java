package io.membership.leadership;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.membership.testing.MainClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

/** Keeps the engine replaceable, and the state of the voters deterministic. */
@Tag("checks")
class ArchitectureTest {

	private static final String ROOT = "io.membership.leadership.internal.";

	private static final JavaClasses MAIN = MainClasses.in("io.membership.leadership");

	@Test
	void onlyTheAdapterDependsOnTheEngine() {
		noClasses().that()
			.resideOutsideOfPackages(ROOT + "ratis", "..leadership.autoconfigure")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.apache.ratis..", ROOT + "ratis")
			.check(MAIN);
	}

	@Test
	void theTableIsPlainJava() {
		classes().that()
			.resideInAPackage(ROOT + "table")
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage(ROOT + "table", "java.io", "java.lang..", "java.util", "java.util.function",
					"java.util.stream", "io.membership", "io.membership.internal", "org.jspecify.annotations")
			.check(MAIN);
	}

	@Test
	void theHolderDoesNotDependOnTheVoter() {
		noClasses().that()
			.resideInAnyPackage(ROOT + "session", ROOT + "table", ROOT + "consensus", ROOT + "ratis")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage(ROOT + "voter", ROOT + "spring", "..leadership.autoconfigure")
			.check(MAIN);
	}

}
