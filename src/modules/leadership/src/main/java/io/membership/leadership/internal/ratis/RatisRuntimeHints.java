package io.membership.leadership.internal.ratis;

import java.util.List;

import org.apache.ratis.protocol.exceptions.RaftException;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;

/**
 * Contributes to a native image what Ratis looks up by name: its implementations, and the
 * exceptions in the answers of a voter.
 */
public final class RatisRuntimeHints implements RuntimeHintsRegistrar {

	private static final String ROOT = "org.apache.ratis.";

	private static final String EPOLL = "thirdparty.io.netty.channel.epoll.";

	/** Created by reflection. */
	private static final List<String> CREATED = List.of("grpc.GrpcFactory", "client.DisabledDataStreamClientFactory",
			"server.DisabledDataStreamServerFactory", "statemachine.impl.TransactionContextImpl",
			"metrics.impl.MetricRegistriesImpl", EPOLL + "EpollEventLoopGroup", EPOLL + "EpollServerSocketChannel",
			EPOLL + "EpollSocketChannel");

	/** Their static methods are called by reflection. */
	private static final List<String> CALLED = List.of("server.impl.ServerImplUtils", EPOLL + "Epoll");

	/** An answer names the class of its exception. */
	private static final List<String> EXCEPTIONS = List.of("AlreadyClosedException", "AlreadyExistsException",
			"GroupMismatchException", "LeaderNotReadyException", "LeaderSteppingDownException", "NotLeaderException",
			"RaftException", "ReadException", "ReadIndexException", "ReconfigurationInProgressException",
			"ReconfigurationTimeoutException", "ResourceUnavailableException", "ServerNotReadyException",
			"SetConfigurationException", "StaleReadException", "StateMachineException", "TimeoutIOException",
			"TransferLeadershipException");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classes) {
		for (String type : CREATED) {
			hints.reflection().registerType(TypeReference.of(ROOT + type), MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
		}
		for (String type : CALLED) {
			hints.reflection().registerType(TypeReference.of(ROOT + type), MemberCategory.INVOKE_PUBLIC_METHODS);
		}
		for (String type : EXCEPTIONS) {
			hints.reflection()
				.registerType(TypeReference.of(RaftException.class.getPackageName() + "." + type),
						MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
		}
		hints.reflection().registerJavaSerialization(StackTraceElement[].class);
		hints.resources()
			.registerPattern("ratis-version.properties")
			.registerPattern("META-INF/native/liborg_apache_ratis_*")
			.registerPattern("META-INF/services/org.apache.ratis.*");
	}

}
