package io.membership;

import java.io.BufferedReader;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.membership.testing.JavaCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class AddressesTests {

	@Test
	void anIpv6AddressIsWrittenInBrackets() {
		assertThat(Addresses.format(new InetSocketAddress("10.1.2.3", 7946))).isEqualTo("10.1.2.3:7946");
		assertThat(Addresses.format(new InetSocketAddress("::1", 7946))).isEqualTo("[0:0:0:0:0:0:0:1]:7946");
		assertThat(Addresses.format("fe80::1%eth0", 7946)).isEqualTo("[fe80::1%eth0]:7946");
		assertThat(Addresses.format("a.invalid", 7946)).isEqualTo("a.invalid:7946");
	}

	@Test
	void anUnresolvedAddressKeepsItsHostName() {
		assertThat(Addresses.format(InetSocketAddress.createUnresolved("a.invalid", 1))).isEqualTo("a.invalid:1");
		assertThat(Addresses.formatWithoutScope(InetSocketAddress.createUnresolved("a.invalid", 1)))
			.isEqualTo("a.invalid:1");
	}

	@Test
	void aMeaninglessScopeIsOmitted() throws UnknownHostException {
		byte[] linkLocal = InetAddress.getByName("fe80::1").getAddress();
		InetSocketAddress scoped = new InetSocketAddress(Inet6Address.getByAddress(null, linkLocal, 1), 7946);
		assertThat(Addresses.format(scoped)).startsWith("[fe80:0:0:0:0:0:0:1%").endsWith("]:7946");
		assertThat(Addresses.formatWithoutScope(scoped)).isEqualTo("[fe80:0:0:0:0:0:0:1]:7946");
		assertThat(Addresses.formatWithoutScope(new InetSocketAddress("10.1.2.3", 1))).isEqualTo("10.1.2.3:1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.0.0.0", "255.249.199.99", "::", "fd00::1", "::ffff:10.0.0.1" })
	void anIpAddressIsParsed(String text) throws UnknownHostException {
		assertThat(Addresses.literal(text)).isEqualTo(InetAddress.getByName(text));
	}

	@Test
	void textThatOnlyResemblesAnIpAddressIsNotLookedUp(@TempDir Path folder) throws Exception {
		List<String> names = List.of("10.0.0.256", "1.2.3.4.5", "10.0.0.1.", "99999999999", "1..2", ".:1", "a:b");
		Path hosts = Files.write(folder.resolve("hosts"), names.stream().map((name) -> "127.0.0.9 " + name).toList());
		ProcessBuilder program = new ProcessBuilder(JavaCommand.JAVA, "-Djdk.net.hosts.file=" + hosts,
				LiteralPrinter.class.getName());
		program.command().addAll(names);
		program.environment().put("CLASSPATH", System.getProperty("java.class.path"));
		try (BufferedReader output = program.start().inputReader()) {
			assertThat(output.lines()).hasSameSizeAs(names).containsOnly("null");
		}
	}

	static final class LiteralPrinter {

		public static void main(String[] texts) {
			for (String text : texts) {
				System.out.println(Addresses.literal(text));
			}
		}

	}

}
