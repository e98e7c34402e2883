package io.membership.repository.monitoring;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.Simulation;
import io.membership.simulation.internal.InternalSimulation;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Records what each simulated member logs at INFO and above. All members share one
 * thread, so a line is attributed to the member whose event loop or executor is running.
 */
final class MemberLogs extends AppenderBase<ILoggingEvent> implements AutoCloseable {

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.membership");

	private final Level originalLevel = this.logger.getLevel();

	private final Thread simulationThread = Thread.currentThread();

	private final List<Transport> transports = new ArrayList<>();

	private final List<Line> lines = new ArrayList<>();

	private final Simulation simulation;

	private @Nullable InetSocketAddress caller;

	private boolean discardingTasks;

	private int mark;

	MemberLogs(Simulation simulation) {
		this.simulation = simulation;
		InternalSimulation.of(simulation)
			.decorateTransports(
					(factory) -> mapResults(TransportFactory.class, factory, Transport.class, this::trackTransport));
		start();
		this.logger.setLevel(Level.INFO);
		this.logger.setAdditive(false);
		this.logger.addAppender(this);
	}

	static String formatTime(Duration time) {
		return TIME.format(LocalTime.MIDNIGHT.plus(time));
	}

	private Transport trackTransport(Transport transport) {
		this.transports.add(transport);
		NodeRuntime runtime = mapResults(NodeRuntime.class, transport.runtime(), Executor.class,
				(executor) -> (task) -> {
					if (!this.discardingTasks) {
						executor.execute(() -> runAs(transport.boundAddress(), task));
					}
				});
		return mapResults(Transport.class, transport, NodeRuntime.class, (original) -> runtime);
	}

	/** Returns a proxy that maps the results of the methods with a return type. */
	private static <T, R> T mapResults(Class<T> type, T target, Class<R> returnType, UnaryOperator<R> mapper) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, arguments) -> {
				Object result = ReflectionUtils.invokeMethod(method, target, arguments);
				return (method.getReturnType() == returnType) ? mapper.apply(returnType.cast(result)) : result;
			}));
	}

	void runAs(InetSocketAddress member, Runnable task) {
		InetSocketAddress previous = this.caller;
		this.caller = member;
		task.run();
		this.caller = previous;
	}

	/**
	 * Runs an action whose executor tasks never finish. A task cannot really block,
	 * because it would block the simulator.
	 */
	void runWithBlockedTasks(Runnable action) {
		this.discardingTasks = true;
		action.run();
		this.discardingTasks = false;
	}

	@Override
	protected void append(ILoggingEvent event) {
		if (Thread.currentThread() == this.simulationThread) {
			InetSocketAddress member = this.transports.stream()
				.filter((transport) -> transport.runtime().inEventLoop())
				.map(Transport::boundAddress)
				.findFirst()
				.orElse(this.caller);
			this.lines.add(new Line(member, "%s %-5s %s".formatted(formatTime(this.simulation.now()), event.getLevel(),
					event.getFormattedMessage())));
		}
	}

	/** Returns the log of an instance, including its earlier runs. */
	String of(int number) {
		return this.lines.stream()
			.filter((line) -> Deployment.addressOf(number).equals(line.member()))
			.map((line) -> line.text() + "\n")
			.collect(Collectors.joining());
	}

	void mark() {
		this.mark = this.lines.size();
	}

	/** Returns the lines of all members since {@link #mark()}. */
	List<String> sinceMark() {
		return this.lines.stream().skip(this.mark).map(Line::text).toList();
	}

	void writeTo(Path folder) throws IOException {
		assertThat(this.lines).as("lines of an unknown member").noneMatch((line) -> line.member() == null);
		for (Transport transport : this.transports) {
			int number = transport.boundAddress().getAddress().getAddress()[3];
			Files.writeString(folder.resolve(Deployment.nameOf(number) + ".log"), of(number));
		}
	}

	@Override
	public void close() {
		this.logger.detachAppender(this);
		this.logger.setAdditive(true);
		this.logger.setLevel(this.originalLevel);
	}

	private record Line(@Nullable InetSocketAddress member, String text) {
	}

}
