package io.membership.channel.internal.map;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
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

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;

/**
 * Builds the maps of a member, and passes its starts and ticks on to them. Needs no
 * application context. Thread-safe.
 */
public final class DefaultReplicatedMaps implements ReplicatedMaps, AopInfrastructureBean {

	private record OpenMap<V>(String name, Type type, DefaultReplicatedMap<V> map, MapState state, StateChannel channel,
			MapOutbox outbox, MapEvents<?> events, MapLoader loader) {
	}

	private static final int MAX_MAPS = 256;

	private static final Pattern NAME_PATTERN = Pattern.compile("[A-Za-z0-9._-]{1,40}");

	private static final int SCOPE_HASH_BYTES = 8;

	private static final long TICK_NANOS = 250_000_000L;

	private final List<OpenMap<?>> maps = new CopyOnWriteArrayList<>();

	/** The maps whose creation has succeeded. */
	private final List<String> names = new CopyOnWriteArrayList<>();

	private final MapMemory memory = new MapMemory(Runtime.getRuntime().maxMemory());

	private final List<Consumer<String>> observers = new CopyOnWriteArrayList<>();

	private final MapClock clock = new MapClock();

	private final InternalMemberlist member;

	private final InternalChannels channels;

	private final MapGuard guard;

	private final PayloadConverter payloads;

	private final String scopeHash;

	private final Consumer<ReplicatedMapEvent<?>> listener;

	private final long retentionMillis;

	private volatile int writer;

	private volatile @Nullable Runnable fetchWait;

	private volatile boolean loadersDeferred;

	private boolean eventsPaused;

	private boolean eventsClosed;

	private @Nullable NodeRuntime tickingRuntime;

	/** Creates the maps of a member, before or after it has started. */
	public DefaultReplicatedMaps(Membership membership, PayloadConverter payloads, String scope,
			Duration tombstoneTimeout, Consumer<ReplicatedMapEvent<?>> listener) {
		this.member = InternalMemberlist.of(membership.memberlist());
		this.channels = InternalChannels.of(Channels.of(membership));
		this.guard = new MapGuard(this.member, this.channels);
		this.payloads = payloads;
		this.scopeHash = HexFormat.of().formatHex(StableHash.sha256(MapEntry.utf8(scope)), 0, SCOPE_HASH_BYTES);
		this.listener = listener;
		this.channels.announceScope(scopeTag());
		Duration longest = Duration.ofMillis(MapEntry.MAX_DURATION_MILLIS);
		this.retentionMillis = ((tombstoneTimeout.compareTo(longest) < 0) ? tombstoneTimeout : longest).toMillis();
		setLimitAndWriter(MemoryBudget.of(this.member.config().limits().memory(), Runtime.getRuntime().maxMemory()));
		this.member.whenStarting(this::onStart);
		this.member.whenFailed((_) -> this.guard.onEnd());
		if (this.member.isRunning()) {
			onStart();
		}
	}

	/** Tags have little room, and a collision only costs the saving. */
	private String scopeTag() {
		return this.scopeHash.substring(0, 8);
	}

	/**
	 * Leaves the first loading to a call of {@link #load()}, which follows the fetch.
	 * @param refuseEarlyReads whether reading a map throws until then
	 */
	public void deferLoaders(boolean refuseEarlyReads) {
		this.loadersDeferred = true;
		this.guard.setFetchRequired(refuseEarlyReads);
	}

	/**
	 * Makes each later {@code create} block until the map has its entries.
	 * @param fetchWait blocks until the open channels have been fetched
	 */
	public void blockOnCreate(Runnable fetchWait) {
		this.fetchWait = fetchWait;
	}

	@Override
	public <V> ReplicatedMap<V> create(String name, Class<V> type) {
		return create(name, ParameterizedTypeReference.<V>forType(type));
	}

	@Override
	public <V> ReplicatedMap<V> create(String name, ParameterizedTypeReference<V> type) {
		return getOrCreate(name, type, null);
	}

	@Override
	public <V> ReplicatedMap<V> create(String name, ParameterizedTypeReference<V> type,
			Supplier<? extends Map<String, V>> loader) {
		Assert.notNull(loader, () -> "The loader of map '" + SafeText.of(name) + "' must not be null");
		return getOrCreate(name, type, loader);
	}

	private <V> ReplicatedMap<V> getOrCreate(String name, ParameterizedTypeReference<V> type,
			@Nullable Supplier<? extends Map<String, V>> loader) {
		while (true) {
			OpenMap<V> open = open(name, type);
			// Another caller may be waiting for the same map, and discard it on failure.
			synchronized (open.loader()) {
				if (this.maps.contains(open)) {
					fetchAndLoad(open, loader);
					register(open);
					return open.map();
				}
			}
		}
	}

	/**
	 * Runs the loader on the caller's thread, because a lazy bean holds a lock that the
	 * loader needs to get other lazy beans. A failure frees the name for another attempt.
	 */
	private <V> void fetchAndLoad(OpenMap<V> open, @Nullable Supplier<? extends Map<String, V>> loader) {
		Runnable wait = this.fetchWait;
		try {
			if (wait != null && !isCreated(open)) {
				wait.run();
			}
			if (loader != null) {
				open.loader()
					.offer(() -> open.map().load(Objects.requireNonNull(loader.get(), "The loader has returned null")),
							wait != null);
			}
		}
		catch (RuntimeException | Error ex) {
			if (!isCreated(open)) {
				open.channel().close();
				open.events().close();
				open.state().table().discard();
				this.memory.remove(open.state().table());
				this.maps.remove(open);
			}
			throw ex;
		}
	}

	private boolean isCreated(OpenMap<?> map) {
		return this.names.contains(map.name());
	}

	private synchronized void register(OpenMap<?> map) {
		if (!isCreated(map)) {
			this.names.add(map.name());
			this.observers.forEach((observer) -> observer.accept(map.name()));
			if (this.fetchWait != null) {
				map.events().mark();
			}
		}
	}

	@SuppressWarnings("unchecked") // The types are equal.
	private synchronized <V> OpenMap<V> open(String name, ParameterizedTypeReference<V> type) {
		Assert.isTrue(name != null && NAME_PATTERN.matcher(name).matches(),
				() -> "The map name '" + SafeText.of(name) + "' must be 1 to 40 letters, digits, '.', '-' and '_'");
		for (OpenMap<?> map : this.maps) {
			if (map.name().equals(name)) {
				Assert.state(map.type().equals(type.getType()),
						() -> "Map '" + name + "' already exists on this member with values of "
								+ map.type().getTypeName() + ". Use another name for " + type.getType().getTypeName());
				return (OpenMap<V>) map;
			}
		}
		Assert.state(this.maps.size() < MAX_MAPS, () -> "Map '" + name + "' cannot be created, because this member has "
				+ "reached the limit of " + MAX_MAPS + " maps. Combine maps, for example with a prefix in each key");
		ValueCodec codec = new ValueCodec(this.payloads, type.getType());
		MapValues values = new MapValues(name, codec, this.memory, this.clock);
		MapEvents<V> events = new MapEvents<>(name, ResolvableType.forType(type), values, this.member, this.clock,
				this.listener);
		MapTable table = new MapTable(name, this.clock, this.retentionMillis, this.memory, events);
		MapState state = new MapState(table, values, this.clock);
		StateChannel channel = this.channels.open(StateChannelConfig.of("map." + name + "." + this.scopeHash), state,
				Audience.APPLICATION.withScope(scopeTag()));
		this.memory.add(table);
		MapOutbox outbox = new MapOutbox(channel, state, this.clock);
		DefaultReplicatedMap<V> map = new DefaultReplicatedMap<>(name, codec, state, channel, outbox, this.clock,
				this.guard, () -> this.writer);
		OpenMap<V> open = new OpenMap<>(name, type.getType(), map, state, channel, outbox, events,
				new MapLoader(name, () -> !state.isLoaded() && this.channels.isCaughtUp(channel)));
		this.maps.add(open);
		activate();
		return open;
	}

	/**
	 * Holds back all events until the subscription is resumed. Call it first, and close
	 * the subscription when the application shuts down.
	 */
	public synchronized Subscription pauseEvents() {
		this.eventsPaused = true;
		return new Subscription() {

			@Override
			public void resume() {
				updateEvents(false);
			}

			@Override
			public void close() {
				DefaultReplicatedMaps.this.guard.onEnd();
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
	 * Loads each map that has been fetched and that no member had, in the order of their
	 * creation, so that a loader can read the maps before it.
	 * @return fails with an {@link IllegalStateException} if a loader does
	 */
	public CompletableFuture<?> load() {
		this.guard.setFetchRequired(false);
		CompletableFuture<Void> loaded = CompletableFuture.completedFuture(null);
		for (OpenMap<?> map : this.maps) {
			loaded = loaded.thenCompose((_) -> map.loader().start(this::executeBlocking));
		}
		return loaded.whenComplete((_, _) -> this.loadersDeferred = false);
	}

	private void executeBlocking(Runnable task) {
		Objects.requireNonNull(this.clock.runtime()).blockingExecutor().execute(task);
	}

	/**
	 * Waits until the listeners have the entries that each map had at the first call in
	 * this run of the member, or at the end of a blocking {@code create}.
	 * @return is complete while the events are held back
	 */
	public synchronized CompletableFuture<?> whenEntriesDelivered() {
		CompletableFuture<?> delivered = CompletableFuture.allOf(this.maps.stream()
			.filter(this::isCreated)
			.map((map) -> map.events().mark())
			.toArray(CompletableFuture[]::new));
		return this.eventsPaused ? CompletableFuture.completedFuture(null) : delivered;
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
		boolean loaded = state.isLoaded() || (!map.loader().isPresent() && isCreated(map));
		return new MapStatus(map.name(), map.channel().name(), loaded && this.channels.isComplete(map.channel()),
				state.table().size(), state.usedBytes(), state.table().valueBytes(), this.memory.limit(),
				state.values().undecodableCount(), state.refusedCount());
	}

	private synchronized void onStart() {
		this.clock.start(this.member.runtime());
		setLimitAndWriter(this.member.memory());
		this.guard.onStart();
		for (OpenMap<?> map : this.maps) {
			map.outbox().reset();
			map.loader().reset();
			map.events().forgetMark();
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
			if (!this.loadersDeferred) {
				map.loader().start(runtime.blockingExecutor());
			}
			if (map.state().table().isExpiryDue()) {
				runtime.blockingExecutor().execute(map.state().table()::expire);
			}
		}
		runtime.schedule(TICK_NANOS, () -> tick(runtime));
	}

}
