package io.membership.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.bus.internal.RemoteEventSender;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.TransportFactory;
import io.membership.spring.internal.spi.PayloadConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * A real member in the JVM of a test: a plain member, or an
 * {@linkplain AutoConfigureMembership#instances() instance of the application}. It keeps
 * its name and its port across restarts. Its methods block until the operation is
 * complete.
 *
 * @since 0.1.0
 */
public final class TestMember {

	private static final Duration OPERATION_TIMEOUT = Duration.ofSeconds(20);

	private final ClusterConfig config;

	private final TransportFactory transportFactory;

	private final Supplier<List<String>> seedAddresses;

	/** Converts remote events; {@code null} if they are not enabled. */
	private final @Nullable PayloadConverter remoteEventConverter;

	/** {@code null} for a plain member. */
	private final @Nullable ApplicationInstance instance;

	private @Nullable Cluster cluster;

	/** The tags that an instance had before a test replaced them. */
	private @Nullable Map<String, String> originalTags;

	/**
	 * Declared as a {@code Consumer}, so that this class loads without the optional bus
	 * module.
	 */
	private @Nullable Consumer<Object> remoteEventSender;

	private int port;

	TestMember(ClusterConfig config, TransportFactory transportFactory, Supplier<List<String>> seedAddresses,
			@Nullable PayloadConverter remoteEventConverter, @Nullable ApplicationInstance instance) {
		this.instance = instance;
		this.remoteEventConverter = remoteEventConverter;
		this.config = config;
		this.transportFactory = transportFactory;
		this.seedAddresses = seedAddresses;
	}

	/**
	 * Starts the member again after it was stopped or has crashed, and joins it. An
	 * instance gets a new application context.
	 */
	public void restart() {
		Assert.state(!isRunning(), () -> name() + " is already running");
		start();
	}

	void start() {
		List<String> others = this.seedAddresses.get();
		if (this.instance != null) {
			this.originalTags = null;
			this.cluster = this.instance.start(this.port, others);
			this.port = address().getPort();
			return;
		}
		Cluster created = InternalCluster.create(
				this.config
					.withMemberlist((gossip) -> gossip.withNetwork((network) -> network.withBindPort(this.port))),
				this.transportFactory);
		try {
			created.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.cluster = created;
		this.port = address().getPort();
		await(created.join(others, false));
	}

	/** Joins all others again, so that a healed partition is detected immediately. */
	void rejoin() {
		await(cluster().join(this.seedAddresses.get(), false));
	}

	/** Leaves the cluster and shuts down gracefully. An instance closes its context. */
	public void stop() {
		if (this.instance != null) {
			this.instance.context().close();
			return;
		}
		await(cluster().leave());
		crash();
	}

	/**
	 * Stops the member without notifying the others. They usually detect that as a
	 * confirmed failure, without a suspicion; use {@link TestCluster#partition} for a
	 * member that falls silent. An instance then closes its context without waiting for
	 * requests or tasks. Its destroy methods run, but cannot reach the cluster.
	 */
	public void crash() {
		await(cluster().shutdown());
		if (this.instance != null) {
			this.instance.abort();
		}
		this.cluster = null;
		this.remoteEventSender = null;
	}

	/**
	 * Replaces the tags of the member.
	 * @param tags all tags
	 */
	public void setTags(Map<String, String> tags) {
		if (this.originalTags == null) {
			this.originalTags = cluster().tags();
		}
		await(cluster().replaceTags(tags));
	}

	/** Leaves the tags that an instance has set itself, such as the scope of its jobs. */
	void resetTags() {
		Map<String, String> tags = (this.instance != null) ? this.originalTags : Map.of();
		if (tags != null && !tags.equals(cluster().tags())) {
			setTags(tags);
		}
		this.originalTags = null;
	}

	/**
	 * Returns a bean of this instance of the application. A restart creates new beans.
	 * @param <T> type of the bean
	 * @param type the type that exactly one bean has, or a primary one
	 * @return the bean
	 * @throws IllegalStateException if this is a plain member, or is not running
	 */
	public <T> T getBean(Class<T> type) {
		if (this.instance == null) {
			throw new IllegalStateException(name() + " is a plain member, which has no beans. "
					+ "Set instances in @MembershipTest, and use instance-1");
		}
		return this.instance.context().getBean(type);
	}

	/**
	 * Sends a user event to the cluster.
	 * @param event name of the event
	 * @param payload its payload, sent in UTF-8
	 */
	public void sendEvent(String event, String payload) {
		await(cluster().publish(event, payload.getBytes(StandardCharsets.UTF_8), false));
	}

	/**
	 * Sends a remote event, which the application's listeners receive asynchronously. An
	 * instance publishes it in its context, so its own listeners receive it too.
	 * @param event an instance of a type that is annotated with {@code @RemoteEvent}
	 * @throws IllegalStateException if the application has not enabled remote events
	 */
	public void sendRemoteEvent(Object event) {
		if (this.remoteEventConverter == null) {
			throw new IllegalStateException(
					"Remote events require membership-bus, and membership.remote-events.enabled must not be false");
		}
		if (this.instance != null) {
			this.instance.publishEvent(event);
			return;
		}
		if (this.remoteEventSender == null) {
			this.remoteEventSender = new RemoteEventSender(cluster(), this.remoteEventConverter)::send;
		}
		this.remoteEventSender.accept(event);
	}

	/**
	 * Returns the name of the member.
	 * @return the name
	 */
	public String name() {
		return this.config.memberlist().name();
	}

	/**
	 * Returns whether the member is running.
	 * @return {@code false} after it was stopped or has crashed
	 */
	public boolean isRunning() {
		return this.cluster != null && (this.instance == null || this.instance.isRunning());
	}

	/**
	 * Returns the underlying member, for operations that this class does not offer. A
	 * restart creates a new instance.
	 * @return the cluster as this member sees it
	 * @throws IllegalStateException if the member is not running
	 */
	public Cluster cluster() {
		if (this.cluster == null || !isRunning()) {
			throw new IllegalStateException(name() + " is not running");
		}
		return this.cluster;
	}

	InetSocketAddress address() {
		return cluster().memberlist().localMember().address();
	}

	private <T extends @Nullable Object> void await(CompletableFuture<T> call) {
		try {
			call.get(OPERATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for an operation on " + name(), ex);
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("An operation on " + name() + " failed", ex.getCause());
		}
		catch (TimeoutException ex) {
			throw new IllegalStateException("An operation on " + name() + " did not finish within " + OPERATION_TIMEOUT,
					ex);
		}
	}

	@Override
	public String toString() {
		return name();
	}

}
