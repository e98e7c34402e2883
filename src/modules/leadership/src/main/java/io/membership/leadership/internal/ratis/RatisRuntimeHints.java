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

	private static final String RATIS_PACKAGE = "org.apache.ratis.";

	private static final String EPOLL_PACKAGE = "thirdparty.io.netty.channel.epoll.";

	/** Created by reflection. */
	private static final List<String> INSTANTIATED_TYPES = List.of("grpc.GrpcFactory",
			"client.DisabledDataStreamClientFactory", "server.DisabledDataStreamServerFactory",
			"statemachine.impl.TransactionContextImpl", "metrics.impl.MetricRegistriesImpl",
			EPOLL_PACKAGE + "EpollEventLoopGroup", EPOLL_PACKAGE + "EpollServerSocketChannel",
			EPOLL_PACKAGE + "EpollSocketChannel");

	/** Their static methods are called by reflection. */
	private static final List<String> INVOKED_TYPES = List.of("server.impl.ServerImplUtils", EPOLL_PACKAGE + "Epoll");

	/** An answer names the class of its exception. */
	private static final List<String> EXCEPTION_TYPES = List.of("AlreadyClosedException", "AlreadyExistsException",
			"GroupMismatchException", "LeaderNotReadyException", "LeaderSteppingDownException", "NotLeaderException",
			"RaftException", "ReadException", "ReadIndexException", "ReconfigurationInProgressException",
			"ReconfigurationTimeoutException", "ResourceUnavailableException", "ServerNotReadyException",
			"SetConfigurationException", "StaleReadException", "StateMachineException", "TimeoutIOException",
			"TransferLeadershipException");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classes) {
		for (String type : INSTANTIATED_TYPES) {
			hints.reflection()
				.registerType(TypeReference.of(RATIS_PACKAGE + type), MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
		}
		for (String type : INVOKED_TYPES) {
			hints.reflection()
				.registerType(TypeReference.of(RATIS_PACKAGE + type), MemberCategory.INVOKE_PUBLIC_METHODS);
		}
		for (String type : EXCEPTION_TYPES) {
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
