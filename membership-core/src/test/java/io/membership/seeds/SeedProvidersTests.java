package io.membership.seeds;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.membership.internal.runtime.dns.DnsLookup;
import io.membership.internal.runtime.dns.InconclusiveLookupException;
import io.membership.internal.runtime.dns.SearchDomains;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Seeds from a file and from a name server. */
class SeedProvidersTests {

	@TempDir
	private Path folder;

	@Test
	void aFileHasOneAddressPerLineAndMayHaveComments() throws IOException {
		Path file = this.folder.resolve("seeds");
		FileSeeds seeds = new FileSeeds(file);
		assertThatExceptionOfType(InconclusiveLookupException.class).isThrownBy(seeds::seeds)
			.withMessageContainingAll(file.toString(), "it does not exist");
		Files.writeString(file,
				"# the old ones\n10.0.0.1:7946\n\n  host  # not its port\r\n#[fd00::1]:1\n[fd00::2]:7946");
		assertThat(seeds.seeds()).containsExactly("10.0.0.1:7946", "host", "[fd00::2]:7946");
		Files.writeString(file, "b\n");
		assertThat(seeds.seeds()).as("it is read again").containsExactly("b");
	}

	@ParameterizedTest
	@ValueSource(strings = { "\uFEFFa:1\r\nb:2\r\n", "\uFEFF# seeds\na:1\nb:2", "\uFEFFa:1\n\uFEFFb:2\n", "a:1,b:2",
			"a:1 , b:2, # c:3, d:4", "a:1,\r,\rb:2\r" })
	void aFileMayHaveByteOrderMarksAndCommas(String text) throws IOException {
		Path file = Files.writeString(this.folder.resolve("seeds"), text);
		assertThat(new FileSeeds(file).seeds()).containsExactly("a:1", "b:2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-16LE", "UTF-16BE" })
	void aFileMayBeInUtf16(Charset charset) throws IOException {
		Path file = Files.writeString(this.folder.resolve("seeds"), "\uFEFFa:1\r\nb:2\r\n", charset);
		assertThat(new FileSeeds(file).seeds()).containsExactly("a:1", "b:2");
	}

	@Test
	void aFileThatCannotBeASeedFileIsRejected() throws IOException {
		Path file = this.folder.resolve("seeds");
		Files.write(file, new byte[2 * 1024 * 1024]);
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> new FileSeeds(file).seeds())
			.withMessageContaining("larger than");
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> new FileSeeds(this.folder).seeds());
	}

	@Test
	void allAddressesOfANameUseTheGivenPort() throws Exception {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.address("members.test", "10.0.0.1")
				.address("members.test", "10.0.0.2")
				.address("members.test", "fd00::7");
			assertThat(DnsSeeds.ofAddresses("members.test", 7946, dns.servers()).seeds())
				.containsExactlyInAnyOrder("10.0.0.1:7946", "10.0.0.2:7946", "[fd00::7]:7946");
			assertThat(DnsSeeds.ofAddresses("members.test", 0, dns.servers()).seeds()).contains("10.0.0.1");
			assertThat(DnsSeeds.ofAddresses("nobody.test", 7946, dns.servers()).seeds()).isEmpty();
		}
	}

	@Test
	void srvRecordsProvideTheirOwnPorts() throws Exception {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.service("_gossip._tcp.members.test", 20, 7002, "two.test")
				.service("_gossip._tcp.members.test", 10, 7001, "one.test")
				.service("_gossip._tcp.members.test", 30, 7003, "gone.test")
				.service("_other._udp.members.test", 1, 9, "one.test")
				.address("one.test", "10.0.0.1")
				.address("two.test", "10.0.0.2");
			assertThat(DnsSeeds.ofServices("members.test", dns.servers()).seeds()).containsExactly("10.0.0.1:7001",
					"10.0.0.2:7002");
			assertThat(DnsSeeds.ofServices("_other._udp.members.test", dns.servers()).seeds())
				.containsExactly("10.0.0.1:9");
		}
	}

	@Test
	void aNameServerThatFailsIsAnError() throws Exception {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.failing();
			assertThatExceptionOfType(IOException.class)
				.isThrownBy(() -> DnsSeeds.ofAddresses("members.test", 1, dns.servers()).seeds())
				.withMessageContaining("A records of members.test");
		}
	}

	@Test
	@Tag("slow")
	void oneHalfOfAnAnswerIsUsedWhenTheOtherIsRefused() throws Exception {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.refusing(28)
				.address("members.test", "10.0.0.1")
				.service("_gossip._tcp.members.test", 10, 7001, "members.test");
			assertThat(DnsSeeds.ofAddresses("members.test", 7946, dns.servers()).seeds())
				.containsExactly("10.0.0.1:7946");
			assertThat(DnsSeeds.ofServices("members.test", dns.servers()).seeds()).containsExactly("10.0.0.1:7001");
			dns.refusing(1).address("members.test", "fd00::7");
			assertThat(DnsSeeds.ofAddresses("members.test", 7946, dns.servers()).seeds())
				.containsExactly("[fd00::7]:7946");
		}
	}

	@Test
	@Tag("slow")
	void oneHalfOfAnAnswerIsUsedWhenTheOtherTimesOut() throws Exception {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.dropping(28).address("members.test", "10.0.0.1");
			assertThat(DnsSeeds.ofAddresses("members.test", 7946, dns.servers()).seeds())
				.containsExactly("10.0.0.1:7946");
		}
	}

	@Test
	void aServiceWhoseHostsHaveNoAddressesFailsWithTheReason() throws Exception {
		try (TinyDnsServer dns = new TinyDnsServer()) {
			dns.refusing(1).service("_gossip._tcp.members.test", 10, 7001, "members.test");
			assertThatExceptionOfType(IOException.class)
				.isThrownBy(() -> DnsSeeds.ofServices("members.test", dns.servers()).seeds())
				.withMessageContaining("No host of the service members.test has an address")
				.withMessageContaining("A records of members.test");
		}
	}

	@Test
	void theSystemResolverIsUsedIfNoServersAreConfigured() throws IOException {
		assertThat(DnsSeeds.ofAddresses("localhost", 7946, List.of()).seeds()).contains("127.0.0.1:7946");
	}

	@Test
	void aServiceHostWithoutAnAddressDoesNotAffectTheOthers() throws IOException {
		DnsSeeds seeds = new DnsSeeds("_gossip._tcp.x", 0, true, new DnsLookup() {

			@Override
			public List<String> resolveAddresses(String host) throws IOException {
				if (host.equals("bad")) {
					throw new IOException("no such host");
				}
				return List.of("10.0.0.1");
			}

			@Override
			public List<Service> resolveServices(String name) {
				return List.of(new Service("bad", 1, 0), new Service("good", 2, 0));
			}

		}, () -> SearchDomains.parse(""));
		assertThat(seeds.seeds()).containsExactly("10.0.0.1:2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "a b", "a/b", "-a", "a\u0000", "ldap://x", "\"a\"" })
	void anInvalidNameIsRejected(String name) {
		assertThatIllegalArgumentException().isThrownBy(() -> DnsSeeds.ofAddresses(name, 1, List.of()));
		assertThatIllegalArgumentException().isThrownBy(() -> DnsSeeds.ofServices(name + "/", List.of()));
		assertThatIllegalArgumentException().isThrownBy(() -> DnsSeeds.ofAddresses("x", 1, List.of(name)));
	}

	@Test
	void aPortOutOfRangeIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> DnsSeeds.ofAddresses("x", 65536, List.of()));
	}

}
