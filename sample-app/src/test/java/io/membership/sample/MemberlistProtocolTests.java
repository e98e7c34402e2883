package io.membership.sample;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;

import io.membership.Addresses;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.testing.Browser;
import io.membership.testing.BrowserTab;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/** The sample with memberlist's protocol, beside a member without a framework. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "membership.protocol=memberlist", "membership.node-name=node-1" })
class MemberlistProtocolTests {

	@Autowired
	private Memberlist memberlist;

	@LocalServerPort
	private int port;

	@Test
	@RequiresProgram("chromium")
	void theConsoleHidesSerfOnlyFeatures(@TempDir Path folder) throws Exception {
		String seed = Addresses.format(this.memberlist.localMember().address());
		try (Memberlist other = Memberlist.create(
				MemberlistConfig.local("node-2")
					.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
					.withSeeds((seeds) -> seeds.withAddresses(List.of(seed))),
				Delegates.none(), NettyTransportFactory.shared()); Browser browser = new Browser(folder)) {
			other.start();
			browser.start();
			try (BrowserTab page = browser.open("http://127.0.0.1:" + this.port + "/", 1200, 900, "light")) {
				page.await("document.querySelector('.tile .value')?.textContent === '2 of 2 alive'");
				assertThat(page.evaluate("document.querySelector('.tiles').textContent").asString())
					.doesNotContain("Agreement");
				page.evaluate("location.hash = 'members'");
				page.await("document.querySelectorAll('.members tbody tr').length === 2");
				assertThat(
						page.evaluate("[...document.querySelectorAll('thead th')].map((it) => it.textContent).join()")
							.asString())
					.isEqualTo("Name,Status,Changed,Address");
				assertThat(page.evaluate("[...document.querySelectorAll('nav a')].map((it) => it.textContent).join()")
					.asString()).isEqualTo("Overview,Members,Diagnosis");
			}
		}
	}

}
