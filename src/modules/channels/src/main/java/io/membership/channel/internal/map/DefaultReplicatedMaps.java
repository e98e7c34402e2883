package io.membership.channel.internal.map;

import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.membership.Subscription;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.ReplicatedMaps;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.Audience;
import io.membership.channel.internal.InternalChannels;
import io.membership.gossip.Membership;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.StableHash;
import io.membership.spring.internal.spi.PayloadConverter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;

/**
 * Builds the maps of a member, and runs their loaders and their expiry. Needs no
 * application context. Thread-safe.
 */
public final class DefaultReplicatedMaps implements ReplicatedMaps, AopInfrastructureBean {

	private record OpenMap<V>(String name, ReplicatedMap<V> map, MapState state, StateChannel channel, MapOutbox outbox,
			MapEvents<?> events, Runnable loader, AtomicReference<@Nullable CompletableFuture<Void>> loading) {
	}

	private static final Logger logger = LoggerFactory.getLogger(DefaultReplicatedMaps.class);

	private static final Pattern NAME_PATTERN = Pattern.compile("[A-Za-z0-9._-]{1,40}");

	private static final int SCOPE_HASH_BYTES = 8;

	private static final long TICK_NANOS = 250_000_000L;

	private final List<OpenMap<?>> maps = new CopyOnWriteArrayList<>();

	/** The maps whose creation has succeeded. */
	private final List<String> names = new CopyOnWriteArrayList<>();

	private final MapMemory memory = new MapMemory();

	private final List<Consumer<String>> observers = new CopyOnWriteArrayList<>();

	private final MapClock clock = new MapClock();

	private final InternalMemberlist member;

	private final InternalChannels channels;

	private final PayloadConverter payloads;

	private final String scopeHash;

	private final Consumer<ReplicatedMapEvent<?>> listener;

	private final long retentionMillis;

	private volatile int writer;

	private volatile @Nullable Runnable fetchWait;

	private boolean eventsPaused;

	private boolean eventsClosed;

	private @Nullable NodeRuntime tickingRuntime;

	/** Creates the maps of a member, before or after it has started. */
	public DefaultReplicatedMaps(Membership membership, PayloadConverter payloads, String scope,
			Duration tombstoneTimeout, Consumer<ReplicatedMapEvent<?>> listener) {
		this.member = InternalMemberlist.of(membership.memberlist());
		this.channels = InternalChannels.of(Channels.of(membership));
		this.payloads = payloads;
		this.scopeHash = HexFormat.of().formatHex(StableHash.sha256(MapEntry.utf8(scope)), 0, SCOPE_HASH_BYTES);
		this.listener = listener;
		this.channels.announceScope(scopeTag());
		Duration longest = Duration.ofMillis(MapEntry.MAX_DURATION_MILLIS);
		this.retentionMillis = ((tombstoneTimeout.compareTo(longest) < 0) ? tombstoneTimeout : longest).toMillis();
		setLimitAndWriter(MemoryBudget.of(this.member.config().limits().memory(), Runtime.getRuntime().maxMemory()));
		this.member.whenStarting(this::onStart);
		if (this.member.isRunning()) {
			onStart();
		}
	}

	/** Tags have little room, and a collision only costs the saving. */
	private String scopeTag() {
		return this.scopeHash.substring(0, 8);
	}

	/**
	 * Makes each later {@code create} block until the map has its entries.
	 * @param fetchWait blocks until the open channels have been fetched
	 */
	public void blockOnCreate(Runnable fetchWait) {
		this.fetchWait = fetchWait;
	}

	@Override
	public <V> ReplicatedMap<V> create(String name, ParameterizedTypeReference<V> type,
			Supplier<? extends Map<String, V>> loader) {
		Runnable wait = this.fetchWait;
		OpenMap<V> open = open(name, type, loader, wait != null);
		if (wait != null) {
			fetchAndLoad(open, wait);
		}
		synchronized (this) {
			this.names.add(name);
			this.observers.forEach((observer) -> observer.accept(name));
		}
		return open.map();
	}

	/**
	 * Runs the loader on the caller's thread, because a lazy bean holds a lock that the
	 * loader needs to get other lazy beans. A failure frees the name for another attempt.
	 */
	private void fetchAndLoad(OpenMap<?> open, Runnable wait) {
		try {
			wait.run();
			if (needsLoading(open)) {
				open.loader().run();
			}
			open.loading().set(null);
		}
		catch (RuntimeException | Error ex) {
			open.channel().close();
			open.events().close();
			open.state().table().discard();
			this.memory.remove(open.state().table());
			this.maps.remove(open);
			throw ex;
		}
	}

	private synchronized <V> OpenMap<V> open(String name, ParameterizedTypeReference<V> type,
			Supplier<? extends Map<String, V>> loader, boolean callerLoads) {
		Assert.isTrue(name != null && NAME_PATTERN.matcher(name).matches(),
				() -> "The map name '" + SafeText.of(name) + "' must be 1 to 40 letters, digits, '.', '-' and '_'");
		Assert.notNull(loader, () -> "The loader of map '" + name + "' must not be null");
		Assert.state(this.maps.stream().noneMatch((map) -> map.name().equals(name)),
				() -> "Map '" + name + "' already exists on this member. Create it once, and share it as a bean");
		ValueCodec codec = new ValueCodec(this.payloads, type.getType());
		MapValues values = new MapValues(name, codec, this.clock);
		MapEvents<V> events = new MapEvents<>(name, ResolvableType.forType(type), values, this.member, this.clock,
				this.listener);
		MapTable table = new MapTable(name, this.clock, this.retentionMillis, this.memory, events);
		MapState state = new MapState(table, values, this.clock);
		StateChannel channel = this.channels.open(StateChannelConfig.of("map." + name + "." + this.scopeHash), state,
				Audience.APPLICATION.withScope(scopeTag()));
		this.memory.add(table);
		MapOutbox outbox = new MapOutbox(channel, state, this.clock);
		DefaultReplicatedMap<V> map = new DefaultReplicatedMap<>(name, codec, state, channel, outbox, this.clock,
				() -> this.writer);
		OpenMap<V> open = new OpenMap<>(name, map, state, channel, outbox, events,
				() -> map.load(Objects.requireNonNull(loader.get(), "The loader has returned null")),
				new AtomicReference<>(callerLoads ? CompletableFuture.completedFuture(null) : null));
		this.maps.add(open);
		activate();
		return open;
	}

	/** Holds back all events until the subscription is resumed. Call it first. */
	public synchronized Subscription pauseEvents() {
		this.eventsPaused = true;
		return new Subscription() {

			@Override
			public void resume() {
				updateEvents(false);
			}

			@Override
			public void close() {
				updateEvents(true);
			}

		};
	}

	private synchronized void updateEvents(boolean closed) {
		this.eventsPaused = false;
		this.eventsClosed |= closed;
		activate();
	}

	/**
	 * Loads each map that has been fetched and that no member had.
	 * @return fails with an {@link IllegalStateException} if a loader does
	 */
	public CompletableFuture<?> load() {
		return CompletableFuture.allOf(this.maps.stream().map(this::load).toArray(CompletableFuture[]::new));
	}

	/** Passes on the name of each map, and of each that is created later. */
	public synchronized void forEachMap(Consumer<String> observer) {
		this.observers.add(observer);
		this.names.forEach(observer);
	}

	/** Returns a digest of each map by its name. Equal copies have equal digests. */
	public Map<String, byte[]> digests() {
		return this.maps.stream().collect(Collectors.toMap(OpenMap::name, (map) -> map.state().digest()));
	}

	public List<MapStatus> statuses() {
		return this.maps.stream().map(this::status).toList();
	}

	public MapStatus status(String name) {
		return status(this.maps.stream().filter((map) -> map.name().equals(name)).findFirst().orElseThrow());
	}

	private MapStatus status(OpenMap<?> map) {
		MapState state = map.state();
		return new MapStatus(map.name(), map.channel().name(),
				state.isLoaded() && this.channels.isComplete(map.channel()), state.table().size(), state.usedBytes(),
				state.table().valueBytes(), this.memory.limit(), state.values().undecodableCount(),
				state.refusedCount());
	}

	private synchronized void onStart() {
		this.clock.start(this.member.runtime());
		setLimitAndWriter(this.member.memory());
		for (OpenMap<?> map : this.maps) {
			map.outbox().reset();
			// Try a failed loader again.
			map.loading().updateAndGet((loading) -> (loading != null && loading.isDone()) ? null : loading);
		}
		activate();
	}

	private void setLimitAndWriter(MemoryBudget budget) {
		this.memory.setLimit(budget.limit() / 2);
		this.writer = (int) MapEntry.hash(this.member.name() + "/" + this.clock.nextTimestamp());
	}

	/** Starts what needs both a map and a runtime. */
	private void activate() {
		NodeRuntime runtime = this.clock.runtime();
		for (OpenMap<?> map : this.maps) {
			if (this.eventsClosed) {
				map.events().close();
			}
			else if (runtime != null && !this.eventsPaused) {
				map.events().resume();
			}
		}
		if (runtime != null && !this.maps.isEmpty() && !runtime.equals(this.tickingRuntime)) {
			this.tickingRuntime = runtime;
			runtime.schedule(TICK_NANOS, () -> tick(runtime));
		}
	}

	private void tick(NodeRuntime runtime) {
		for (OpenMap<?> map : this.maps) {
			load(map);
			if (map.state().table().isExpiryDue()) {
				runtime.blockingExecutor().execute(map.state().table()::expire);
			}
		}
		runtime.schedule(TICK_NANOS, () -> tick(runtime));
	}

	private boolean needsLoading(OpenMap<?> map) {
		return !map.state().isLoaded() && this.channels.isCaughtUp(map.channel());
	}

	private CompletableFuture<Void> load(OpenMap<?> map) {
		// A loader that has begun is awaited, even if another member's has finished.
		if (map.loading().get() == null && !needsLoading(map)) {
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<Void> result = new CompletableFuture<>();
		CompletableFuture<Void> earlier = map.loading().compareAndExchange(null, result);
		if (earlier != null) {
			return earlier;
		}
		Objects.requireNonNull(this.clock.runtime()).blockingExecutor().execute(() -> {
			try {
				map.loader().run();
				result.complete(null);
			}
			catch (Throwable ex) {
				logger.error("The loader of map {} has failed", map.name(), SafeText.printable(ex));
				result.completeExceptionally(
						new IllegalStateException("The loader of map '" + map.name() + "' has failed", ex));
			}
		});
		return result;
	}

}
