package io.membership.spring.autoconfigure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Supplier;

import io.membership.Addresses;
import io.membership.Keyring;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.internal.lifecycle.MembershipTransportLifecycle;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Adds the classes of a start and a join to an AOT cache or a CDS archive whose training
 * run exits before the member starts. Two temporary members join each other on loopback,
 * with a random key and none of the application's settings. They use Serf's protocol,
 * which includes memberlist's.
 */
final class TrainingRun {

	private static final String LOGGER_NAME = "io.membership";

	private static final String RECORDING_OPTION = "-XX:(AOTCacheOutput=.*|AOTMode=record|ArchiveClassesAtExit=.*)";

	private TrainingRun() {
	}

	/** Returns whether this JVM records its classes, and exits on refresh. */
	static boolean isActive(@Nullable String exit, Supplier<List<String>> jvmOptions) {
		return "onRefresh".equalsIgnoreCase(exit)
				&& jvmOptions.get().stream().anyMatch((option) -> option.matches(RECORDING_OPTION));
	}

	/** Mutes the members, whose log would suggest that the application has joined. */
	static void rehearse(LoggingSystem logging) {
		LoggerConfiguration original = logging.getLoggerConfiguration(LOGGER_NAME);
		logging.setLogLevel(LOGGER_NAME, LogLevel.OFF);
		try {
			joinTwoMembers();
		}
		finally {
			logging.setLogLevel(LOGGER_NAME, (original != null) ? original.getConfiguredLevel() : null);
		}
	}

	private static void joinTwoMembers() {
		byte[] key = new byte[32];
		new SecureRandom().nextBytes(key);
		try (NettyTransportFactory transports = new NettyTransportFactory();
				Cluster seed = InternalCluster.create(config("training-1", key, List.of()), transports)) {
			seed.start();
			List<String> seeds = List.of(Addresses.format(seed.memberlist().localMember().address()));
			try (Cluster other = InternalCluster.create(config("training-2", key, seeds), transports)) {
				new MembershipTransportLifecycle(new LocalNode(other), null, 2, false, () -> {
				}).start();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static ClusterConfig config(String name, byte[] key, List<String> addresses) {
		return ClusterConfig.of(MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			.withSeeds((seeds) -> seeds.withAddresses(addresses))
			.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(key)))));
	}

}
