package io.membership.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.internal.runtime.dns.DnsLookup;
import io.membership.internal.runtime.dns.JndiDns;
import io.membership.internal.runtime.dns.SearchDomains;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** DNS names resolve as users write them, and slow lookups do not delay the others. */
class DnsNamesTests {

	private static final SearchDomains POD = SearchDomains.parse("""
			# written by the kubelet
			search shop.svc.cluster.local svc.cluster.local cluster.local
			nameserver 10.96.0.10
			options ndots:5
			""");

	@ParameterizedTest
	@ValueSource(strings = { "orders", "_gossip._tcp.orders", "orders.shop", "_gossip._tcp.orders.shop.svc",
			"orders.shop.svc.cluster.local", "orders.shop.svc.cluster.local." })
	void theSearchDomainsApplyAndThePortNamedGossipIsPreferred(String name) throws IOException {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.service("_gossip._tcp.orders.shop.svc.cluster.local", 0, 7946, "pod.test")
				.service("orders.shop.svc.cluster.local", 0, 8080, "pod.test")
				.address("pod.test", "10.0.0.1");
			assertThat(inPod(name, dns).seeds()).containsExactly("10.0.0.1:7946");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "orders.shop.svc.cluster.local", "_gossip._tcp.orders.svc.cluster.local" })
	void aFallbackNameIsUsedOnlyWhileThePreferredOneFails(String fallback) throws IOException {
		AtomicBoolean failing = new AtomicBoolean(true);
		DnsSeeds seeds = new DnsSeeds("orders", 0, true, new DnsLookup() {

			@Override
			public List<String> resolveAddresses(String host) {
				return List.of("10.0.0.1");
			}

			@Override
			public List<Service> resolveServices(String name) throws IOException {
				if (!name.equals("_gossip._tcp.orders.shop.svc.cluster.local")) {
					return name.equals(fallback) ? List.of(new Service("pod", 8080, 0)) : List.of();
				}
				if (failing.getAndSet(false)) {
					throw new IOException("timeout");
				}
				return List.of(new Service("pod", 7946, 0));
			}

		}, () -> POD);
		assertThat(seeds.seeds()).containsExactly("10.0.0.1:8080");
		assertThat(seeds.seeds()).containsExactly("10.0.0.1:7946");
	}

	@Test
	void theSearchDomainsDoNotApplyToTheTargetOfAService() throws IOException {
		DnsSeeds seeds = new DnsSeeds("orders", 0, true, new DnsLookup() {

			/** Resolves like a system with a wildcard record in a search domain. */
			@Override
			public List<String> resolveAddresses(String host) throws IOException {
				return switch (host) {
					case "pod.test." -> List.of("10.0.0.1");
					case "gone.test." -> throw new UnknownHostException(host);
					default -> List.of("10.9.9.9");
				};
			}

			@Override
			public List<Service> resolveServices(String name) {
				return List.of(new Service("pod.test", 7946, 0), new Service("gone.test", 7946, 0));
			}

		}, () -> POD);
		assertThat(seeds.seeds()).containsExactly("10.0.0.1:7946");
	}

	@ParameterizedTest
	@CsvSource({ "one.test, one.test", "two.test, two.test", "old.test, old.test.", "ne.test, ne.test.",
			"short, short" })
	void aTargetInTheHostsFileOrWithoutADomainIsResolvedAsIs(String target, String resolved, @TempDir Path folder)
			throws IOException {
		Path hosts = Files.writeString(folder.resolve("hosts"),
				"10.0.0.1\tone.test TWO.test# caf\u00e9\n#10.0.0.2 old.test\n", StandardCharsets.ISO_8859_1);
		assertThat(POD.bypass(target, hosts)).isEqualTo(resolved);
	}

	@Test
	void aNameWithEnoughDotsIsFirstTriedAsIs() {
		SearchDomains domains = SearchDomains.parse("domain old.test\nsearch one.test . ; comment");
		assertThat(domains.expand("a.b")).containsExactly("a.b", "a.b.one.test");
		assertThat(domains.expand("a")).containsExactly("a.one.test", "a");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "dnssrv+", "dnssrvnoa+" })
	void aNameWithoutAServiceLabelIsAlsoTriedAsIs(String prefix) throws IOException {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.service("orders.service.consul", 0, 7001, "one.node.consul").address("one.node.consul", "10.0.0.1");
			assertThat(DnsSeeds.ofServices(prefix + "orders.service.consul", dns.servers()).seeds())
				.containsExactly("10.0.0.1:7001");
		}
	}

	@Test
	void aPortAfterAnSrvNameIsRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> DnsSeeds.ofServices("dnssrv+orders:7946", List.of()))
			.withMessageEndingWith("use orders");
	}

	@Test
	void aNameWithoutRecordsIsReportedOnceWithTheNamesThatWereTried() throws IOException {
		try (RecordedLog log = new RecordedLog(DnsSeeds.class.getName(), Level.WARN);
				TinyDnsServer dns = new TinyDnsServer()) {
			DnsSeeds seeds = inPod("misspelled", dns);
			assertThat(seeds.seeds()).isEmpty();
			assertThat(seeds.seeds()).isEmpty();
			assertThat(log.messages()).filteredOn((line) -> line.contains("misspelled"))
				.singleElement()
				.asString()
				.contains("DNS has no SRV records of misspelled", "_gossip._tcp.misspelled.shop.svc.cluster.local");
		}
	}

	@Test
	void aHostThatIsAUrlSelectsNoOtherJndiProvider() throws IOException {
		try (TinyDnsServer dns = new TinyDnsServer(); ServerSocketChannel server = ServerSocketChannel.open()) {
			server.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0)).configureBlocking(false);
			String url = "ldap://127.0.0.1:" + server.socket().getLocalPort() + "/x";
			FutureTask<List<String>> lookup = new FutureTask<>(() -> new JndiDns(dns.servers()).resolveAddresses(url));
			new Thread(lookup).start();
			AtomicBoolean connected = new AtomicBoolean();
			eventually(() -> {
				boolean done = lookup.isDone();
				try (SocketChannel accepted = server.accept()) {
					connected.compareAndSet(false, accepted != null);
				}
				assertThat(done).isTrue();
			});
			assertThat(connected).isFalse();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "dns://127.0.0.1:1/pod.test", "pod.test/next" })
	void aHostWithASlashIsOneNameForTheConfiguredServer(String host) throws IOException {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.address(host, "10.0.0.1");
			assertThat(new JndiDns(dns.servers()).resolveAddresses(host)).containsExactly("10.0.0.1");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "ldap://127.0.0.1:1/x", "pod.test/next", "pod.test other", "forged\nline\u001b[2J" })
	void aTargetThatIsNoDnsNameIsSkippedAndReportedOnce(String target) throws IOException {
		try (RecordedLog log = new RecordedLog(JndiDns.class.getName(), Level.WARN);
				TinyDnsServer dns = new TinyDnsServer()) {
			dns.service("orders", 0, 1, target).service("orders", 0, 2, target).service("orders", 1, 7946, "pod.test");
			JndiDns lookup = new JndiDns(dns.servers());
			for (int i = 0; i < 2; i++) {
				assertThat(lookup.resolveServices("orders"))
					.containsExactly(new DnsLookup.Service("pod.test", 7946, 1));
			}
			assertThat(log.messages()).singleElement()
				.asString()
				.contains("2 SRV records of orders")
				.doesNotContain("\n", "\u001b");
		}
	}

	@Test
	@Tag("ci")
	void hangingHostsOfAServiceDoNotWithholdAnAddress() throws Exception {
		CompletableFuture<List<String>> hanging = new CompletableFuture<>();
		DnsSeeds dns = new DnsSeeds("_gossip._tcp.orders", 0, true, new DnsLookup() {

			@Override
			public List<String> resolveAddresses(String host) {
				return host.equals("host-40") ? List.of("10.0.0.1") : hanging.join();
			}

			@Override
			public List<Service> resolveServices(String name) {
				return IntStream.rangeClosed(0, 40).mapToObj((i) -> new Service("host-" + i, 7946, i)).toList();
			}

		}, () -> POD);
		try {
			assertThat(dns.seeds()).containsExactly("10.0.0.1:7946");
		}
		finally {
			hanging.complete(List.of());
		}
	}

	private static DnsSeeds inPod(String name, TinyDnsServer dns) {
		return new DnsSeeds(name, 0, true, new JndiDns(dns.servers()), () -> POD);
	}

}
