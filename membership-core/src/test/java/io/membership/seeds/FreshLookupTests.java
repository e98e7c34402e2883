package io.membership.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

import io.membership.internal.runtime.HostResolver;
import io.membership.internal.runtime.dns.DnsLookup;
import io.membership.internal.runtime.dns.ErrorReplyException;
import io.membership.internal.runtime.dns.InconclusiveLookupException;
import io.membership.internal.runtime.dns.JndiDns;
import io.membership.internal.runtime.dns.SearchDomains;
import io.membership.internal.runtime.dns.SystemDns;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** A fresh lookup tells a name that does not exist from a name server that fails. */
class FreshLookupTests {

	private static final String SERVER = "nameserver 192.0.2.1\n";

	private static final InetAddress OTHER_SOURCE = InetAddress.ofLiteral("10.9.9.9");

	private static final HostResolver KNOWS_NOTHING = (host) -> {
		throw new UnknownHostException(host);
	};

	private static final HostResolver KNOWS_EVERYTHING = (host) -> new InetAddress[] { OTHER_SOURCE };

	@AutoClose
	private final TinyDnsServer dns = new TinyDnsServer();

	@TempDir
	private Path folder;

	FreshLookupTests() throws IOException {
	}

	/** The stub stands in for the named server. Code 2 is SERVFAIL, and 5 REFUSED. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# server   | search           | ndots | name           | code | for suffix  | result
			192.0.2.1  | shop.svc svc lan | 5     | orders         | 2    | nothing     | absent
			192.0.2.1  | shop.svc svc lan | 5     | orders         | 2    | ''          | failed
			192.0.2.1  | shop.svc svc lan | 5     | orders         | 5    | ''          | failed
			192.0.2.1  | shop.svc svc lan | 5     | orders         | 2    | svc         | failed
			192.0.2.1  | shop.svc svc lan | 5     | orders         | 5    | lan         | absent
			192.0.2.1  | shop.svc svc lan | 5     | orders         | 2    | orders      | absent
			192.0.2.1  | shop.svc svc lan | 5     | orders         | 2    | lan         | inconclusive
			192.0.2.1  | shop.svc svc lan | 5     | orders.shop    | 2    | shop        | inconclusive
			192.0.2.1  | shop.svc svc lan | 5     | orders.svc     | 2    | lan         | absent
			192.0.2.1  | lan              | 1     | orders.eu.test | 2    | lan         | absent
			192.0.2.1  | lan              | 1     | orders.eu.test | 2    | test        | failed
			192.0.2.1  | lan              | 1     | orders.eu      | 2    | lan         | inconclusive
			192.0.2.1  | .                | 1     | orders         | 2    | ''          | failed
			192.0.2.1  | .                | 1     | orders..test   | 2    | nothing     | absent
			127.0.0.53 | .                | 1     | orders         | 5    | ''          | absent
			127.0.0.53 | lan              | 1     | orders         | 2    | ''          | failed
			127.0.0.53 | .                | 1     | orders.test    | 2    | ''          | failed
			127.0.0.53 | .                | 1     | orders.local   | 2    | ''          | absent
			127.0.0.53 | .                | 1     | orders.LOCAL.  | 5    | ''          | absent
			127.0.0.53 | lan              | 1     | orders.local   | 2    | local       | absent
			127.0.0.53 | corp.local       | 1     | orders         | 2    | ''          | failed
			127.0.0.53 | corp.local       | 1     | a.corp.local.  | 2    | ''          | failed
			192.0.2.1  | .                | 1     | orders.local   | 2    | ''          | failed
			127.0.0.11 | .                | 0     | orders         | 2    | ''          | absent
			127.0.0.11 | lan              | 0     | orders         | 2    | ''          | inconclusive
			127.0.0.11 | .                | 0     | tasks.orders   | 2    | ''          | inconclusive
			""")
	void theRepliesDecideWhetherANameIsAbsent(String server, String search, int ndots, String name, int code,
			String suffix, String result) {
		this.dns.replying(code, suffix);
		SystemDns names = names(KNOWS_NOTHING,
				"nameserver " + server + "\nsearch " + search + "\noptions ndots:" + ndots);
		assertThatIOException().isThrownBy(() -> names.resolveFresh(name)).extracting((failure) -> switch (failure) {
			case UnknownHostException _ -> "absent";
			case InconclusiveLookupException _ -> "inconclusive";
			default -> "failed";
		}).isEqualTo(result);
	}

	@Test
	void theNameServerOutweighsTheSystemsCache() throws IOException {
		this.dns.address("orders.lan", "10.0.0.1").replying(2, "svc");
		assertThat(names(KNOWS_EVERYTHING, SERVER + "search svc lan").resolveFresh("orders"))
			.containsExactly(InetAddress.ofLiteral("10.0.0.1"));
	}

	@Test
	void aCachedAddressHidesNoFailure() {
		HostResolver cache = (host) -> (host.equals("orders.test") ? KNOWS_EVERYTHING : KNOWS_NOTHING).resolve(host);
		this.dns.failing();
		assertThatIOException().isThrownBy(() -> names(cache, SERVER).resolveFresh("orders.test"))
			.withMessageContainingAll("A records of orders.test", "response code 2");
	}

	@Test
	void theSystemsOtherSourcesApplyWhateverTheNameServerSays() throws IOException {
		assertThat(names(KNOWS_EVERYTHING, SERVER).resolveFresh("printer.local")).containsExactly(OTHER_SOURCE);
		this.dns.failing();
		assertThat(names(KNOWS_EVERYTHING, SERVER).resolveFresh("printer.local")).containsExactly(OTHER_SOURCE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "localhost", "listed.test", "10.9.9.9" })
	void theNameServerCannotOverrideALocalName(String host) throws IOException {
		Files.writeString(this.folder.resolve("hosts"), "10.9.9.9 listed.test\n");
		this.dns.address(host, "10.0.0.1");
		assertThat(names(KNOWS_EVERYTHING, SERVER).resolveFresh(host)).containsExactly(OTHER_SOURCE);
	}

	@Test
	void withoutANameServerOrAClientAnUnknownNameIsInconclusive() {
		this.dns.failing();
		for (SystemDns names : List.of(names(KNOWS_NOTHING, "search lan"), new SystemDns(KNOWS_NOTHING, () -> null,
				() -> SearchDomains.parse(SERVER), this.folder.resolve("hosts")))) {
			assertThatExceptionOfType(InconclusiveLookupException.class)
				.isThrownBy(() -> names.resolveFresh("orders.test"));
		}
	}

	@Test
	void aResolverThatUsesTcpNeedsNoReplyByUdp() throws IOException {
		this.dns.dropping(1);
		assertThat(names(KNOWS_EVERYTHING, SERVER + "options use-vc").resolveFresh("orders.test"))
			.containsExactly(OTHER_SOURCE);
		assertThatExceptionOfType(InconclusiveLookupException.class)
			.isThrownBy(() -> names(KNOWS_NOTHING, SERVER + "options ndots:1 use-vc").resolveFresh("orders.test"));
	}

	/** The replies must arrive within a second. */
	@Test
	@Tag("ci")
	void aResolverThatUsesTcpStillProfitsFromRepliesByUdp() {
		SystemDns names = names(KNOWS_NOTHING, SERVER + "options use-vc");
		eventually(() -> assertThatExceptionOfType(UnknownHostException.class)
			.isThrownBy(() -> names.resolveFresh("orders.test")));
		this.dns.failing();
		eventually(() -> assertThatExceptionOfType(ErrorReplyException.class)
			.isThrownBy(() -> names.resolveFresh("orders.test")));
	}

	@ParameterizedTest
	@CsvSource({ "java.net.preferIPv4Stack, false, 10.0.0.1 fd00::1", "java.net.preferIPv4Stack, true, 10.0.0.1",
			"java.net.preferIPv6Addresses, true, fd00::1 10.0.0.1" })
	void theFlagsOfTheJvmSelectAndOrderTheFamilies(String flag, String value, String expected) throws IOException {
		this.dns.address("both.test", "10.0.0.1").address("both.test", "fd00::1").address("four.test", "10.0.0.4");
		Properties original = (Properties) System.getProperties().clone();
		System.setProperty(flag, value);
		try {
			assertThat(DnsSeeds.ofAddresses("both.test.", 0, this.dns.servers()).seeds())
				.containsExactly(expected.split(" "));
			assertThat(names(KNOWS_NOTHING, SERVER).resolveAddresses("both.test")).containsExactly(expected.split(" "));
			assertThat(names(KNOWS_NOTHING, SERVER).resolveAddresses("four.test")).containsExactly("10.0.0.4");
		}
		finally {
			System.setProperties(original);
		}
	}

	@Test
	void theHostsOfAServiceAreInconclusiveWithoutADirectLookup() {
		SystemDns names = names(KNOWS_NOTHING, "");
		DnsSeeds seeds = new DnsSeeds("orders", 0, true, new DnsLookup() {

			@Override
			public List<String> resolveAddresses(String host) throws IOException {
				return names.resolveAddresses(host);
			}

			@Override
			public List<Service> resolveServices(String name) {
				return List.of(new Service("pod.test", 7946, 0));
			}

		}, () -> SearchDomains.parse(""));
		assertThatExceptionOfType(InconclusiveLookupException.class).isThrownBy(seeds::seeds);
	}

	@Test
	void onlyTheQueryForIpv6AddressesMayFail() throws IOException {
		DnsSeeds seeds = DnsSeeds.ofAddresses("orders.test.", 0, this.dns.servers());
		this.dns.refusing(28);
		assertThat(seeds.seeds()).isEmpty();
		this.dns.refusing(1);
		assertThatIOException().isThrownBy(seeds::seeds);
	}

	@Test
	void aServiceThatDoesNotExistYetHasNoSeedsAlthoughASearchDomainIsRefused() throws IOException {
		DnsSeeds seeds = new DnsSeeds("orders", 0, true, new JndiDns(this.dns.servers()),
				() -> SearchDomains.parse("search svc lan"));
		this.dns.replying(5, "lan").replying(2, "orders");
		assertThat(seeds.seeds()).isEmpty();
		this.dns.replying(2, "svc");
		assertThatIOException().isThrownBy(seeds::seeds);
	}

	private SystemDns names(HostResolver system, String resolvConf) {
		return new SystemDns(system, () -> new JndiDns(this.dns.servers()), () -> SearchDomains.parse(resolvConf),
				this.folder.resolve("hosts"));
	}

}
