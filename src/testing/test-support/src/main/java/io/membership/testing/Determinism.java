package io.membership.testing;

import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.time.Instant;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

/**
 * Architecture rules for code that must behave the same in the simulator and on Netty.
 */
public final class Determinism {

	private Determinism() {
	}

	/**
	 * Asserts that classes use no threads, locks, random generators, clocks or sockets
	 * other than those of the runtime.
	 * @param classes the classes to check
	 */
	public static void check(JavaClasses classes, Class<?>... sharedWithApplication) {
		noClasses().should()
			.dependOnClassesThat()
			.resideInAnyPackage("java.util.concurrent.locks..", "java.nio.channels..", "io.netty..")
			.orShould()
			.dependOnClassesThat()
			.belongToAnyOf(Thread.class, ThreadLocal.class, Timer.class, ScheduledExecutorService.class, Random.class,
					ThreadLocalRandom.class, SplittableRandom.class, Clock.class, Socket.class, ServerSocket.class,
					DatagramSocket.class)
			.orShould()
			.callMethod(Math.class, "random")
			.orShould()
			.callMethod(System.class, "nanoTime")
			.orShould()
			.callMethod(System.class, "currentTimeMillis")
			.orShould()
			.callMethod(Instant.class, "now")
			.check(classes);
		methods().that()
			.areDeclaredInClassesThat()
			.doNotBelongToAnyOf(sharedWithApplication)
			.should()
			.notHaveModifier(JavaModifier.SYNCHRONIZED)
			.check(classes);
	}

}
