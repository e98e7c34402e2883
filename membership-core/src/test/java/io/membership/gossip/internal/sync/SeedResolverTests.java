package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.SeedProvider;
import org.junit.jupiter.api.Test;

import static io.membership.gossip.FakeNetwork.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The provider of seeds is called before the member has an address. */
class SeedResolverTests {

	private final AtomicInteger calls = new AtomicInteger();

	@Test
	void theAddressesOfTheProviderFollowTheConfiguredOnes() {
		SeedProvider provider = () -> List.of("10.0.0.2:8000", "found", "no address at all");
		assertThat(resolver(provider, Runnable::run).resolveAtStartup()).containsExactly(
				new InetSocketAddress(ip("10.0.0.1"), 7946), new InetSocketAddress(ip("10.0.0.2"), 8000),
				new InetSocketAddress(ip("10.0.0.3"), 7946));
	}

	@Test
	void theFirstJoinGetsTheSameAnswer() {
		SeedProvider provider = () -> List.of("10.0.1." + this.calls.incrementAndGet());
		SeedResolver resolver = resolver(provider, Runnable::run);
		resolver.resolveAtStartup();
		assertThat(resolver.callProvider(provider).join()).containsExactly("10.0.1.1");
		assertThat(resolver.callProvider(provider).join()).containsExactly("10.0.1.2");
	}

	@Test
	void aFailingProviderIsReportedByTheJoinAndTheOtherSeedsAreUsed() {
		SeedProvider provider = () -> {
			throw new IOException("no file");
		};
		SeedResolver resolver = resolver(provider, Runnable::run);
		assertThat(resolver.resolveAtStartup()).hasSize(1);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> resolver.callProvider(provider).join())
			.withMessageEndingWith("IOException: no file");
	}

	@Test
	void aProviderThatTimesOutIsNeitherAwaitedNorCalledTwice() {
		CompletableFuture<List<String>> slow = new CompletableFuture<>();
		SeedProvider provider = () -> {
			this.calls.incrementAndGet();
			return slow.get();
		};
		SeedResolver resolver = resolver(provider, (task) -> new Thread(task, "provider").start());
		assertThat(resolver.resolveAtStartup()).hasSize(1);
		slow.complete(List.of("10.0.0.2"));
		assertThat(resolver.callProvider(provider).join()).containsExactly("10.0.0.2");
		assertThat(this.calls).hasValue(1);
	}

	private static SeedResolver resolver(SeedProvider provider, Executor blocking) {
		MemberlistConfig config = MemberlistConfig.lan("member")
			.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1")).withProvider(provider));
		return new SeedResolver(config, (host) -> new InetAddress[] { ip("10.0.0.3") }, blocking);
	}

}
