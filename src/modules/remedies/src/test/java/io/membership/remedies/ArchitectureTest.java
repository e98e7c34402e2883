package io.membership.remedies;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.membership.testing.Determinism;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

class ArchitectureTest {

	private static final JavaClasses classes = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.membership.remedies");

	@Test
	void remediationIsDeterministic() {
		Determinism.check(
				classes.that(resideInAPackage("io.membership.remedies").and(not(belongToAnyOf(ProgramRemedy.class)))));
	}

	@Test
	void remediationWorksWithoutSpringAndMicrometer() {
		noClasses().that()
			.resideInAPackage("io.membership.remedies")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.springframework..", "io.micrometer..", "io.membership.spring..")
			.check(classes);
	}

	@Test
	void noInternalPackageOfAnotherModuleIsUsed() {
		noClasses().should().dependOnClassesThat().resideInAPackage("io.membership..internal..").check(classes);
	}

}
