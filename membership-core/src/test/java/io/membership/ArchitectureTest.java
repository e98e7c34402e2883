package io.membership;

import java.io.ObjectInputStream;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.membership.cluster.Cluster;
import io.membership.cluster.internal.members.ClusterView;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.table.MemberView;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.ArrivalException;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.Capabilities;
import io.membership.internal.spi.CompositeSeedProvider;
import io.membership.internal.spi.Coordinate;
import io.membership.internal.spi.ExtensionHandler;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.InternalMembership;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.MessageTooLargeException;
import io.membership.internal.spi.ProtocolExtension;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.Secrets;
import io.membership.internal.spi.SettingRules;
import io.membership.internal.spi.Transfer;
import io.membership.internal.spi.ViewReport;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The picture of the architecture as rules: an arrow may only point down, and the
 * protocol asks the world only through {@code runtime}.
 */
@Tag("checks")
class ArchitectureTest {

	// Each type of the modules' seam belongs to a layer, and follows that layer's rules.

	private static final DescribedPredicate<JavaClass> SHARED = resideInAnyPackage("io.membership",
			"io.membership.internal")
		.or(belongToAnyOf(MemberDetails.class, SafeText.class, Secrets.class, SettingRules.class));

	private static final DescribedPredicate<JavaClass> WIRE = resideInAnyPackage("io.membership.internal.wire..",
			"io.membership.internal.spi.msgpack")
		.or(belongToAnyOf(ByteReader.class, ByteWriter.class, ExtensionMessage.class, WireException.class));

	private static final DescribedPredicate<JavaClass> GOSSIP = resideInAPackage("io.membership.gossip..")
		.or(belongToAnyOf(AnnouncingSeedProvider.class, ArrivalException.class, ArrivalSteps.class, Capabilities.class,
				CompositeSeedProvider.class, ExtensionHandler.class, ExtensionHost.class, InternalMemberlist.class,
				InternalMembership.class, ProtocolExtension.class, Transfer.class));

	private static final DescribedPredicate<JavaClass> CLUSTER_SEAM = belongToAnyOf(InternalCluster.class,
			MessageTooLargeException.class, ViewReport.class);

	private static final DescribedPredicate<JavaClass> CLUSTER = resideInAPackage("io.membership.cluster..")
		.or(CLUSTER_SEAM)
		.or(belongToAnyOf(Coordinate.class));

	private static final DescribedPredicate<JavaClass> SEEDS = resideInAPackage("io.membership.seeds..");

	/** Includes the rest of the seam, so a new type starts in the lowest layer. */
	private static final DescribedPredicate<JavaClass> RUNTIME = resideInAnyPackage("io.membership.internal.runtime..",
			"io.membership.internal.spi")
		.and(not(SHARED.or(WIRE).or(GOSSIP).or(CLUSTER).or(SEEDS)));

	/** What must run the same in the simulator and on Netty. */
	private static final DescribedPredicate<JavaClass> DETERMINISTIC = WIRE.or(GOSSIP).or(CLUSTER);

	private static final JavaClasses classes = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.withImportOption((location) -> !location.contains("test-support"))
		.importPackages("io.membership");

	@Test
	void dependenciesBetweenLayersPointDownward() {
		ArchRule rule = layeredArchitecture().consideringOnlyDependenciesInLayers()
			.withOptionalLayers(true)
			.layer("runtime")
			.definedBy(RUNTIME)
			.layer("netty")
			.definedBy("io.membership.internal.netty..")
			.layer("wire")
			.definedBy(WIRE)
			.layer("gossip")
			.definedBy(GOSSIP)
			.layer("cluster")
			.definedBy(CLUSTER)
			.layer("seeds")
			.definedBy(SEEDS)
			.whereLayer("runtime")
			.mayNotAccessAnyLayer()
			.whereLayer("netty")
			.mayOnlyAccessLayers("runtime")
			.whereLayer("wire")
			.mayOnlyAccessLayers("runtime")
			.whereLayer("gossip")
			.mayOnlyAccessLayers("wire", "runtime")
			.whereLayer("cluster")
			.mayOnlyAccessLayers("gossip", "wire", "runtime")
			.whereLayer("seeds")
			.mayOnlyAccessLayers("gossip", "runtime")
			// the factory methods choose the transport
			.ignoreDependency(Cluster.class, NettyTransportFactory.class)
			.ignoreDependency(Memberlist.class, NettyTransportFactory.class);
		rule.check(classes);
	}

	/**
	 * The types that both protocols share may name the API of the layers; nothing else
	 * may.
	 */
	@Test
	void theRootPackageDependsOnNoLayer() {
		noClasses().that(SHARED)
			.should()
			.dependOnClassesThat(resideInAPackage("io.membership..").and(not(SHARED)))
			.check(classes);
	}

	@Test
	void thePackagesAreFreeOfCycles() {
		slices().matching("io.membership.(*)..")
			.should()
			.beFreeOfCycles()
			// the types of the seam that belong to a higher layer
			.ignoreDependency(resideInAPackage("io.membership.internal.spi").and(GOSSIP.or(CLUSTER).or(SEEDS)),
					DescribedPredicate.alwaysTrue())
			.check(classes);
	}

	/** Each internal package uses only those that are listed before it. */
	@ParameterizedTest
	@CsvSource({ "gossip, rules address advice context table delegate send state sync probe diagnosis node",
			"cluster, base members events query node" })
	void theInternalPackagesOfALayerDependDownwardOnly(String layer, String order) {
		List<String> packages = Stream.of(order.split(" "))
			.map((name) -> "io.membership." + layer + ".internal." + name)
			.toList();
		for (int i = 0; i < packages.size() - 1; i++) {
			noClasses().that()
				.resideInAPackage(packages.get(i))
				.should()
				.dependOnClassesThat()
				.resideInAnyPackage(packages.subList(i + 1, packages.size()).toArray(String[]::new))
				.check(classes);
		}
	}

	@Test
	void onlyTheTwoProtocolLayersUseTheirInternalPackages() {
		noClasses().that(not(GOSSIP.or(CLUSTER)))
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.membership.gossip.internal.*", "io.membership.cluster.internal.*")
			.check(classes);
	}

	@Test
	void keysSnapshotsAndCoordinatesDoNotDependOnTheRestOfTheClusterLayer() {
		noClasses().that()
			.resideInAnyPackage("..cluster.keys", "..cluster.internal.keys", "..cluster.internal.snapshot",
					"..cluster.internal.coordinate", "..cluster.internal.file")
			.or()
			.belongToAnyOf(Coordinate.class)
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.membership.cluster", "io.membership.cluster.internal",
					"io.membership.cluster.internal.[config|base|members|events|query|node]")
			.orShould()
			.dependOnClassesThat(CLUSTER_SEAM)
			.check(classes);
	}

	@Test
	void onlySocketCodeDependsOnNetty() {
		noClasses().that()
			.resideOutsideOfPackages("io.membership.internal.netty..", "io.membership.seeds..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.netty..")
			.allowEmptyShould(true)
			.check(classes);
	}

	@Test
	void theCoreDependsOnNeitherSpringNorMicrometer() {
		noClasses().should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.springframework..", "io.micrometer..")
			.allowEmptyShould(true)
			.check(classes);
	}

	@Test
	void theProtocolUsesNoThreadsOrLocks() {
		noClasses().that(DETERMINISTIC)
			.should()
			.dependOnClassesThat()
			.resideInAPackage("java.util.concurrent.locks..")
			.orShould()
			.dependOnClassesThat()
			.belongToAnyOf(Thread.class, ThreadLocal.class, Timer.class, ScheduledExecutorService.class)
			.allowEmptyShould(true)
			.check(classes);
		methods().that()
			.areDeclaredInClassesThat(DETERMINISTIC)
			// application threads read these two
			.and()
			.areDeclaredInClassesThat()
			.doNotBelongToAnyOf(MemberView.class, ClusterView.class)
			.should()
			.notHaveModifier(JavaModifier.SYNCHRONIZED)
			.allowEmptyShould(true)
			.check(classes);
	}

	@Test
	void theProtocolCreatesNoRandomGenerator() {
		noClasses().that(DETERMINISTIC)
			.should()
			.dependOnClassesThat()
			.belongToAnyOf(Random.class, ThreadLocalRandom.class, SplittableRandom.class)
			.orShould()
			.callMethod(Math.class, "random")
			.allowEmptyShould(true)
			.check(classes);
	}

	@Test
	void theProtocolDoesNotReadTheSystemClock() {
		noClasses().that(DETERMINISTIC)
			.should()
			.callMethod(System.class, "nanoTime")
			.orShould()
			.callMethod(System.class, "currentTimeMillis")
			.orShould()
			.callMethod(Instant.class, "now")
			.orShould()
			.dependOnClassesThat()
			.belongToAnyOf(Clock.class)
			.allowEmptyShould(true)
			.check(classes);
	}

	@Test
	void theProtocolOpensNoSocket() {
		noClasses().that(DETERMINISTIC)
			.should()
			.dependOnClassesThat()
			.belongToAnyOf(Socket.class, ServerSocket.class, DatagramSocket.class)
			.orShould()
			// A file must be forced to the disk, which only a channel can do.
			.dependOnClassesThat(resideInAPackage("java.nio.channels..").and(not(equivalentTo(FileChannel.class))))
			.allowEmptyShould(true)
			.check(classes);
	}

	@Test
	void nothingReadsSerializedJavaObjects() {
		noClasses().should()
			.dependOnClassesThat()
			.areAssignableTo(ObjectInputStream.class)
			.allowEmptyShould(true)
			.check(classes);
	}

	@Test
	void nothingWritesToTheStandardStreams() {
		NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS.allowEmptyShould(true).check(classes);
	}

	@Test
	void everyPackageIsNullMarked() {
		JavaPackage root = classes.containPackage("io.membership") ? classes.getPackage("io.membership") : null;
		if (root != null) {
			assertThat(root.getSubpackagesInTree()).filteredOn((javaPackage) -> !javaPackage.getClasses().isEmpty())
				.allMatch((javaPackage) -> javaPackage.isAnnotatedWith(NullMarked.class));
		}
	}

}
