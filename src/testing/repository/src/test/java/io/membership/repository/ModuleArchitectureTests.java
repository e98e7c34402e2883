package io.membership.repository;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.membership.spring.internal.handler.HandlerLoggingScope;
import io.membership.spring.internal.lifecycle.MembershipLeaveLifecycle;
import io.membership.testing.Verifies;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaModifier.FINAL;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;
import static org.assertj.core.api.Assertions.assertThat;

/** Rules for the classes of all published modules. Each rule lists its exemptions. */
@Tag("checks")
class ModuleArchitectureTests {

	/** Like the core, their beans also work without Spring. */
	private static final Set<String> PACKAGES_WITHOUT_SPRING = Set.of("io.membership.agent.internal",
			"io.membership.catalog", "io.membership.catalog.internal", "io.membership.jobs");

	/** Only in the seam because they share package-private code with its other types. */
	private static final String MSGPACK_OF_THE_CORE = ".*\\.(MsgpackReader|MsgpackType|StructWriter)(\\$.*)?";

	private static JavaClasses classes;

	@BeforeAll
	static void importAllModules() throws IOException {
		List<Path> folders = PublishedModulesTests.modules()
			.stream()
			.map((module) -> module.resolve("target/classes").normalize())
			.toList();
		assertThat(folders)
			.allSatisfy((folder) -> assertThat(folder).isDirectoryRecursivelyContaining("glob:**.class"));
		classes = new ClassFileImporter().importPaths(folders);
	}

	/** The simulator is the core's second runtime, so it counts as part of the core. */
	@Test
	void modulesUseOnlyTheApiAndTheSeamOfTheCoreAndTheStarter() {
		List<JavaClass> modules = classes.stream()
			.filter((type) -> !isIn(type, "membership-core|membership-spring-boot-starter|simulation"))
			.toList();
		assertThat(modules).isNotEmpty();
		assertThat(modules.stream()
			.flatMap((type) -> usedTypes(type).filter(ModuleArchitectureTests::isBehindTheSeam)
				.map((used) -> type.getName() + " uses " + used.getName()))
			.distinct()).isEmpty();
	}

	/** Includes the results of calls, so that a getter cannot leak a type. */
	private static Stream<JavaClass> usedTypes(JavaClass type) {
		return Stream
			.concat(type.getDirectDependenciesFromSelf().stream().map(Dependency::getTargetClass),
					type.getCodeUnitAccessesFromSelf().stream().map((call) -> call.getTarget().getRawReturnType()))
			.map(JavaClass::getBaseComponentType);
	}

	private static boolean isBehindTheSeam(JavaClass type) {
		return isIn(type, "membership-core|membership-spring-boot-starter") && type.getName().contains(".internal.")
				&& (!type.getName().contains(".internal.spi.") || type.getName().matches(MSGPACK_OF_THE_CORE));
	}

	private static boolean isIn(JavaClass type, String folders) {
		return type.getSource()
			.filter((source) -> source.getUri().toString().matches(".*/(" + folders + ")/target/classes/.*"))
			.isPresent();
	}

	@Test
	void theBusAndTheConsoleIsolateTheirOptionalDependencies() {
		noClasses().that()
			.resideInAPackage("io.membership.bus..")
			.and()
			.haveNameNotMatching(".*RemoteRefreshAutoConfiguration.*")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("org.springframework.cloud..")
			.check(classes);
		noClasses().that()
			.resideInAPackage("io.membership.console..")
			.and()
			.haveNameNotMatching(".*WebFilter.*")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("reactor..")
			.check(classes);
	}

	/** A session uses most of the server, so a part that names it closes a circle. */
	@Test
	void onlyTheServerAndItsConnectionLimiterKnowAnRpcSession() {
		classes().that()
			.haveSimpleName("RpcSession")
			.should()
			.onlyHaveDependentClassesThat()
			.haveNameMatching(".*\\.(RpcServer|RpcConnectionLimiter|RpcSession)(\\$.*)?")
			.check(classes);
	}

	@Test
	void autoConfigurationsAreFinalAndTheirBeansPackagePrivate() {
		classes().that().areAnnotatedWith(AutoConfiguration.class).should().haveModifier(FINAL).check(classes);
		methods().that().areAnnotatedWith(Bean.class).should().bePackagePrivate().check(classes);
	}

	/** The name of a health indicator is the name of its component in the answer. */
	@Test
	void noBeanTakesANameThatAnApplicationMayUse() {
		methods().that()
			.areAnnotatedWith(Bean.class)
			.and()
			.doNotHaveName("clusterHealthIndicator")
			.should()
			.haveNameStartingWith("membership")
			.check(classes);
	}

	/**
	 * Spring Boot creates proxies as subclasses, so an aspect with a pointcut such as
	 * {@code bean(*Service)} would end the start at a final class.
	 */
	@Test
	void aspectsOfTheApplicationLeaveFinalBeansAlone() {
		Set<JavaClass> beans = new HashSet<>();
		for (JavaClass configuration : classes) {
			for (JavaMethod method : configuration.getMethods()) {
				if (method.isAnnotatedWith(Bean.class)) {
					JavaClass type = method.getRawReturnType();
					beans.add(type);
					method.getConstructorCallsFromSelf()
						.stream()
						.map(JavaAccess::getTargetOwner)
						.filter((created) -> created.getAllRawSuperclasses().contains(type)
								|| created.getAllRawInterfaces().contains(type))
						.forEach(beans::add);
				}
			}
		}
		assertThat(beans).filteredOn((type) -> type.getModifiers().contains(FINAL))
			.filteredOn((type) -> classes.contain(type.getName()))
			.filteredOn((type) -> !PACKAGES_WITHOUT_SPRING.contains(type.getPackageName()))
			.hasSizeGreaterThan(20)
			.filteredOn((type) -> !type.isAssignableTo(AopInfrastructureBean.class))
			.isEmpty();
	}

	@Test
	@Verifies("security-endpoints-off")
	void noEndpointIsWritableByDefault() {
		assertThat(classes).filteredOn((type) -> type.isMetaAnnotatedWith(Endpoint.class))
			.isNotEmpty()
			.allSatisfy((type) -> assertThat(type.tryGetAnnotationOfType(WebEndpoint.class)
				.map(WebEndpoint::defaultAccess)
				.orElseGet(() -> type.getAnnotationOfType(Endpoint.class).defaultAccess()))
				.isNotEqualTo(Access.UNRESTRICTED));
	}

	@Test
	@Verifies("security-no-serialization")
	void nothingReadsSerializedObjectsOrWritesToTheStandardStreams() {
		NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS.check(classes);
		noClasses().should().dependOnClassesThat().areAssignableTo(ObjectInputStream.class).check(classes);
	}

	/**
	 * Spring's own hook stops the application. Only a leave during the start comes before
	 * it, because Spring waits for the start to end.
	 */
	@Test
	void nothingRegistersAShutdownHookOrStopsTheProcessExceptForALeaveDuringStartup() {
		noClasses().that()
			.areNotAssignableTo(MembershipLeaveLifecycle.class)
			.should()
			.callMethod(Runtime.class, "addShutdownHook", Thread.class)
			.check(classes);
		noClasses().should().callMethod(System.class, "exit", int.class).check(classes);
	}

	/**
	 * A servlet container that undeploys an application reports the thread of these
	 * time-outs as a leak. {@code Futures} has others.
	 */
	@Test
	void noTimeoutLeavesAThreadBehind() {
		noClasses().should()
			.callMethod(CompletableFuture.class, "orTimeout", long.class, TimeUnit.class)
			.orShould()
			.callMethod(CompletableFuture.class, "completeOnTimeout", Object.class, long.class, TimeUnit.class)
			.orShould()
			.callMethod(CompletableFuture.class, "delayedExecutor", long.class, TimeUnit.class)
			.orShould()
			.callMethod(CompletableFuture.class, "delayedExecutor", long.class, TimeUnit.class, Executor.class)
			.check(classes);
	}

	/**
	 * Structured log formats write key-value pairs and MDC entries next to their own
	 * fields, and lose the line if a name occurs twice.
	 */
	@Test
	void logLinesCarryNoFieldsExceptThePrefixedOneOfHandlers() {
		noClasses().should().callMethodWhere(target(name("addKeyValue"))).check(classes);
		noClasses().that()
			.areNotAssignableTo(HandlerLoggingScope.class)
			.should()
			.dependOnClassesThat()
			.areAssignableTo(MDC.class)
			.check(classes);
	}

	@Test
	void everyPackageIsNullMarked() {
		assertThat(classes.stream().map(JavaClass::getPackage).distinct())
			.allMatch((javaPackage) -> javaPackage.isAnnotatedWith(NullMarked.class));
	}

}
