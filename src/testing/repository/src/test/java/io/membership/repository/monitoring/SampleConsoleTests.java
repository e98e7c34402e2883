package io.membership.repository.monitoring;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.testing.Browser;
import io.membership.testing.BrowserTab;
import io.membership.testing.LoadBalancer;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The console of the sample application in a browser. */
@RequiresProgram("chromium")
class SampleConsoleTests {

	private static final String HOSTILE_NAME = "<img src=x onerror=document.title='taken'>";

	private static final String HOSTILE_TAG = "<script>document.title='taken'</script>";

	@Test
	void theConsoleShowsAHostileNameAsTextAndPublishesAnEvent(@TempDir Path folder) {
		try (SampleProcess sample = new SampleProcess(folder, "hostile",
				Map.of("membership.node-name", HOSTILE_NAME, "membership.tags.role", HOSTILE_TAG));
				Browser browser = new Browser(folder)) {
			sample.start();
			browser.start();
			try (BrowserTab page = browser.open("http://127.0.0.1:" + sample.httpPort() + "/", 1200, 900, "light")) {
				page.await("document.querySelector('.tiles')?.textContent.includes('1 of 1 alive')");
				page.evaluate("location.hash = 'members'");
				page.await("document.querySelectorAll('.members tbody tr').length === 1");
				assertThat(page.evaluate("document.querySelector('.members tbody a').textContent").asString())
					.isEqualTo(HOSTILE_NAME);
				assertThat(page.evaluate("document.querySelector('.members td.tags').textContent").asString())
					.contains(HOSTILE_TAG);
				assertThat(page.evaluate("document.title").asString()).startsWith(HOSTILE_NAME);
				page.await("document.querySelector('#connection').textContent === 'Live'");
				page.evaluate("location.hash = 'messages'");
				page.await("document.querySelectorAll('form [required]').length > 2");
				page.evaluate(
						"""
								(() => {
									const [name, payload] = [...document.querySelectorAll('section')].at(-1).querySelectorAll('input');
									name.value = 'deploy';
									payload.value = '<b>v7</b>';
									[name, payload].forEach((it) => it.dispatchEvent(new Event('input')));
									name.form.requestSubmit();
								})()
								""");
				page.await("document.querySelector('#dialog').open");
				page.evaluate("document.querySelector('#dialog-yes').click()");
				page.await("document.querySelector('.events')?.textContent.includes('deploy was published<b>v7</b>')");
			}
		}
	}

	@Test
	void throughALoadBalancerAMaintenanceEndsOnlyOnTheMemberThatThePageShows(@TempDir Path folder) throws IOException {
		try (SampleProcess first = new SampleProcess(folder, "node-1", Map.of());
				Browser browser = new Browser(folder)) {
			first.start();
			try (SampleProcess second = new SampleProcess(folder, "node-2",
					Map.of("membership.join", first.address()))) {
				second.launch();
				browser.start();
				second.awaitReady();
				List.of(first, second)
					.forEach((member) -> member.actuator()
						.post("clusterservices", Map.of("maintenance", true, "reason", "a new kernel")));
				endTheMaintenance(browser, first, second);
				assertThat(List.of(first, second))
					.map((member) -> member.actuator().get("clusterservices").path("local").toString())
					.map((services) -> services.contains("_node_maintenance"))
					.containsExactly(false, true);
			}
		}
	}

	private static void endTheMaintenance(Browser browser, SampleProcess shown, SampleProcess other)
			throws IOException {
		try (LoadBalancer balancer = new LoadBalancer(LoadBalancer.Unit.REQUEST, shown.httpPort());
				BrowserTab page = browser.open(
						"http://127.0.0.1:" + balancer.port() + "/actuator/clusterconsole/#services", 1200, 900,
						"light")) {
			page.await("document.querySelector('.actions button')?.textContent === 'End member maintenance'");
			balancer.route(shown.httpPort(), other.httpPort());
			page.await("!document.querySelector('#affinity').hidden");
			page.evaluate(
					"document.querySelector('.actions button').click(); document.querySelector('#dialog-yes').click()");
			page.await("document.querySelector('.notice')?.textContent === 'The maintenance of node-1 has ended.'");
		}
	}

	@Test
	void theConsoleHidesSerfOnlyFeatures(@TempDir Path folder) throws Exception {
		try (SampleProcess sample = new SampleProcess(folder, "node-1",
				Map.of("membership.protocol", "memberlist", "membership.tags.role", ""));
				Memberlist other = InternalMemberlist.create(MemberlistConfig.local("node-2")
					.withNetwork(
							(network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0)),
						Delegates.none(), NettyTransportFactory.shared());
				Browser browser = new Browser(folder)) {
			sample.start();
			other.start();
			other.join(List.of(sample.address())).join();
			browser.start();
			try (BrowserTab page = browser.open("http://127.0.0.1:" + sample.httpPort() + "/", 1200, 900, "light")) {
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
