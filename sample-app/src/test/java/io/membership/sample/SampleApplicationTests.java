package io.membership.sample;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;

import io.membership.gossip.Memberlist;
import io.membership.testing.Browser;
import io.membership.testing.BrowserTab;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** The whole application, as a member with a hostile name and a hostile tag. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "membership.test.defaults=false", "membership.bind-port=0",
				"membership.node-name=" + SampleApplicationTests.HOSTILE_NAME,
				"membership.tags.role=" + SampleApplicationTests.HOSTILE_TAG })
class SampleApplicationTests {

	static final String HOSTILE_NAME = "<img src=x onerror=document.title='taken'>";

	static final String HOSTILE_TAG = "<script>document.title='taken'</script>";

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	@Autowired
	private Memberlist memberlist;

	@LocalServerPort
	private int port;

	@Test
	void bindsOnlyToLoopbackByDefault() {
		assertThat(this.memberlist.localMember().address().getAddress().isLoopbackAddress()).isTrue();
	}

	@Test
	void showsTheClusterToOperators() throws Exception {
		assertThat(get("/actuator/cluster").body()).contains("\"alive\":1");
		// The state is STALLED for a moment after a pause of the JVM
		eventually(() -> assertThat(get("/actuator/health").body()).contains("\"clusterState\":\"OK\""));
		assertThat(get("/actuator/prometheus").body()).contains("membership_members{status=\"alive\"} 1.0");
		assertThat(get("/actuator/metrics/membership.members").statusCode()).isEqualTo(200);
		assertThat(get("/actuator/info").statusCode()).isEqualTo(200);
	}

	@Test
	void showsNothingElse() throws Exception {
		assertThat(get("/actuator/env").statusCode()).isEqualTo(404);
		assertThat(get("/actuator/heapdump").statusCode()).isEqualTo(404);
	}

	@Test
	void actuatorResponsesAreJsonThatNoBrowserMistakesForHtml() throws Exception {
		HttpResponse<String> response = get("/actuator/cluster");
		assertThat(response.headers().firstValue("Content-Type")).get().asString().contains("json");
	}

	@Test
	@RequiresProgram("chromium")
	void theConsoleShowsAHostileNameAsTextAndPublishesAnEvent(@TempDir Path folder) {
		try (Browser browser = new Browser(folder)) {
			browser.start();
			try (BrowserTab page = browser.open(uri("/").toString(), 1200, 900, "light")) {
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

	private HttpResponse<String> get(String path) throws IOException, InterruptedException {
		return HTTP.send(HttpRequest.newBuilder(uri(path)).build(), HttpResponse.BodyHandlers.ofString());
	}

	private URI uri(String path) {
		return URI.create("http://127.0.0.1:" + this.port + path);
	}

}
