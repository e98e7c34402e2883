package io.membership.discovery.internal.actuate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.Subscription;
import io.membership.catalog.CatalogListener;
import io.membership.catalog.ServiceCatalog;
import io.membership.spring.internal.actuate.BadRequestException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class BlockingReadsTests {

	private static final Duration LONG = Duration.ofSeconds(60);

	private final ServiceCatalog catalog = mock(ServiceCatalog.class);

	private final List<CatalogListener> listeners = new CopyOnWriteArrayList<>();

	private final AtomicLong index = new AtomicLong(7);

	private final BlockingReads reads = new BlockingReads();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	@BeforeEach
	void collectListeners() {
		given(this.catalog.subscribe(any())).willAnswer((call) -> {
			this.listeners.add(call.getArgument(0));
			return mock(Subscription.class);
		});
	}

	@AfterEach
	void stop() {
		this.threads.shutdownNow();
	}

	@Test
	void aClientThatMissedAChangeGetsItImmediately() {
		assertThat(this.reads.tryAwaitChange(this.catalog, this.index::get, 6, LONG)).isTrue();
		assertThat(this.listeners).isEmpty();
	}

	@Test
	void aReadWaitsForTheNextChangeAndIgnoresThoseOfOtherServices() {
		CompletableFuture<Boolean> read = read();
		await("the read").until(() -> this.listeners.size() == 1);
		this.listeners.get(0).catalogEvent(null);
		assertThat(read).isNotDone();
		this.index.set(8);
		this.listeners.get(0).catalogEvent(null);
		assertThat(result(read, "the change")).isTrue();
	}

	@Test
	void aReadEndsAtItsTimeout() {
		assertThat(this.reads.tryAwaitChange(this.catalog, this.index::get, 7, Duration.ofMillis(20))).isTrue();
		assertThatExceptionOfType(BadRequestException.class)
			.isThrownBy(() -> this.reads.tryAwaitChange(this.catalog, this.index::get, 7, LONG.plusMillis(1)));
	}

	@Test
	void onlyAFewReadsWaitAndAllEndWithTheApplication() {
		List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
		for (int i = 0; i < 16; i++) {
			waiting.add(read());
		}
		await("the reads").until(() -> this.listeners.size() == 16);
		assertThat(this.reads.tryAwaitChange(this.catalog, this.index::get, 7, LONG)).isFalse();
		this.reads.close();
		waiting.forEach((each) -> assertThat(result(each, "the end")).isTrue());
	}

	@Test
	void aReadThatCannotWaitTakesNoSlot() {
		given(this.catalog.subscribe(any())).willThrow(new IllegalStateException("not started"));
		for (int i = 0; i < 17; i++) {
			assertThatIllegalStateException()
				.isThrownBy(() -> this.reads.tryAwaitChange(this.catalog, this.index::get, 7, LONG));
		}
	}

	private CompletableFuture<Boolean> read() {
		return CompletableFuture.supplyAsync(() -> this.reads.tryAwaitChange(this.catalog, this.index::get, 7, LONG),
				this.threads);
	}

}
