package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static io.membership.gossip.FakeNetwork.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The provider of seeds is asked before the member has an address. */
class EarlySeedsTests {

	private final AtomicInteger calls = new AtomicInteger();

	private final SeedAddresses addresses = new SeedAddresses((host) -> new InetAddress[] { ip("10.0.0.3") },
			Runnable::run);

	@Test
	void theAddressesOfTheProviderFollowTheConfiguredOnes() {
		EarlySeeds seeds = seeds("10.0.0.2:8000", "found", "no address at all");
		assertThat(this.addresses.resolve(List.of("10.0.0.1"), seeds, 7946)).containsExactly(
				new InetSocketAddress(ip("10.0.0.1"), 7946), new InetSocketAddress(ip("10.0.0.2"), 8000),
				new InetSocketAddress(ip("10.0.0.3"), 7946));
	}

	@Test
	void theFirstJoinGetsTheSameAnswer() throws Exception {
		EarlySeeds seeds = seeds("10.0.0.2");
		this.addresses.resolve(List.of(), seeds, 7946);
		assertThat(seeds.seeds()).containsExactly("10.0.0.2");
		assertThat(this.calls).hasValue(1);
		assertThat(seeds.seeds()).containsExactly("10.0.0.2");
		assertThat(this.calls).hasValue(2);
	}

	@Test
	void aProviderThatFailsLeavesTheChoiceToTheOtherSeedsAndIsReportedByTheJoin() {
		EarlySeeds seeds = new EarlySeeds(() -> {
			throw new IOException("no file");
		});
		assertThat(this.addresses.resolve(List.of("10.0.0.1"), seeds, 7946)).hasSize(1);
		assertThatExceptionOfType(IOException.class).isThrownBy(seeds::seeds).withMessage("no file");
	}

	@Test
	void aProviderThatDoesNotAnswerInTimeIsNotWaitedForAndNotAskedTwice() throws Exception {
		CompletableFuture<List<String>> slow = new CompletableFuture<>();
		EarlySeeds seeds = new EarlySeeds(() -> {
			this.calls.incrementAndGet();
			return slow.get();
		});
		SeedAddresses elsewhere = new SeedAddresses((host) -> new InetAddress[0],
				(task) -> new Thread(task, "provider").start());
		assertThat(elsewhere.resolve(List.of("10.0.0.1"), seeds, 7946)).hasSize(1);
		slow.complete(List.of("10.0.0.2"));
		assertThat(seeds.seeds()).containsExactly("10.0.0.2");
		assertThat(this.calls).hasValue(1);
	}

	private EarlySeeds seeds(String... found) {
		return new EarlySeeds(() -> {
			this.calls.incrementAndGet();
			return List.of(found);
		});
	}

}
