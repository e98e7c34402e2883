package io.membership.spring.internal.actuate;

import java.net.InetAddress;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.jayway.jsonpath.JsonPath;
import io.membership.Keyring;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.OnQuery;
import io.membership.spring.actuate.ClusterEndpointContributor;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.testing.Eventually;
import io.membership.testing.JsonApi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.util.RawValue;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** The endpoints of a real member that speaks Serf's protocol, in a real web server. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.node-name=self",
				"membership.profile=local", "membership.transport.tcp-timeout=1m", "membership.tags.role=web",
				"membership.tags.db-password=" + ClusterOperationsWebTests.SECRET,
				"membership.encryption.keys=" + ClusterOperationsWebTests.KEY,
				"management.endpoints.web.exposure.include=*", "management.endpoint.env.show-values=always",
				"management.endpoint.configprops.show-values=always", "management.endpoint.health.show-details=always",
				"management.endpoint.cluster.access=unrestricted",
				"management.endpoint.clusterkeys.access=unrestricted", "membership.cluster-name=shop" })
@Tag("ci")
class ClusterOperationsWebTests {

	static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

	static final String OTHER_KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";

	static final String SECRET = "hunter2";

	@TempDir
	private static Path directory;

	@Autowired
	private Cluster cluster;

	@LocalServerPort
	private int port;

	@DynamicPropertySource
	static void keyringFile(DynamicPropertyRegistry properties) {
		properties.add("membership.encryption.keyring-file", () -> directory.resolve("keyring").toUri().toString());
	}

	@BeforeEach
	void theMemberKnowsItself() {
		await("the members").until(() -> this.cluster.allMembers().size() == 1);
	}

	@Test
	void aContributorAddsATopLevelSection() {
		Map<String, Object> body = JsonPath.read(get("actuator/cluster").body(), "$");
		assertThat(body).containsEntry("region", Map.of("name", "eu")).doesNotContainKey("sections");
	}

	@Test
	void protocolDetailsAppearOnlyInTheViewOfOneMember() {
		String body = get("actuator/cluster").body();
		Map<String, ?> member = JsonPath.read(body, "$.members[0]");
		assertThat(member.keySet()).containsExactlyInAnyOrder("name", "address", "status", "since", "tags");
		assertThat(member.get("tags")).isEqualTo(Map.of("role", "web", "db-password", "******"));
		assertThat(JsonPath.<String>read(body, "$.name")).isEqualTo("shop");
		assertThat(JsonPath.<Map<String, ?>>read(get("actuator/cluster/self").body(), "$.protocol"))
			.containsOnlyKeys("gossipVersion", "serfVersion", "incarnation", "statusTime", "clocks");
		assertThat(JsonPath.<Integer>read(body, "$.counts.leaving")).isZero();
		assertThat(body).doesNotContain(SECRET).doesNotContain(KEY);
		assertThat(get("actuator/cluster/self").body()).contains("\"role\":\"web\"").doesNotContain(SECRET);
	}

	@ParameterizedTest
	@CsvSource({ "tag=role=web,1", "tag=role+=+web+,1", "tag=role=batch,0", "tag=role=web&status=alive,1",
			"tag=role=web&status=left,0", "tag=role=web&tag=zone=a,0", "status=suspect,0" })
	void membersAreFilteredByTagAndStatus(String query, int members) {
		assertThat(JsonPath.<List<?>>read(get("actuator/cluster?" + query).body(), "$.members")).hasSize(members);
	}

	@ParameterizedTest
	@CsvSource(quoteCharacter = '"', value = { "tag=role,'role' is not a tag", "tag==web,'=web' is not a tag",
			"status=none,Unknown status 'none'", "tag=a=b&tag=a=c,The tag 'a' is given twice" })
	void anInvalidFilterIsABadRequest(String query, String error) {
		HttpResponse<String> response = get("actuator/cluster?" + query);
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(JsonPath.<String>read(response.body(), "$.error")).contains(error);
	}

	@Test
	void theDiagnosisBeginsWithTheProblemsOfTheRequestedCluster() {
		String body = get("actuator/clusterdiagnosis").body();
		assertThat(body).startsWith("{\"findings\":[{\"problem\":").doesNotContain(KEY);
		assertThat(JsonPath.<String>read(body, "$.findings[0].problem")).isEqualTo("No member to join is configured.");
		assertThat(JsonPath.<String>read(body, "$.findings[0].action")).contains("membership.join");
		assertThat(JsonPath.<String>read(body, "$.self.name")).isEqualTo("self");
		assertThat(JsonPath.<String>read(body, "$.self.advertised")).startsWith("127.0.0.1:");
		assertThat(JsonPath.<String>read(body, "$.self.reason")).isEqualTo("bind-address");
		assertThat(JsonPath.<List<String>>read(body, "$.fingerprints.keys")).hasSize(1);
		assertThat(JsonPath.<String>read(body, "$.condition.longestStall")).startsWith("PT");

	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			value = { "cluster/events|{}", "cluster/events|[\"deploy\"]", "cluster/events|name=deploy",
					"cluster/queries|{\"name\": \"a\", \"timeout\": \"soon\"}", "cluster|{}",
					"clusterkeys/install|{}" })
	void aMissingOrInvalidFieldIsABadRequest(String path, String request) {
		assertThat(post("actuator/" + path, request).statusCode()).isEqualTo(400);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "a/b", "a//b", "/", "a\\b", "a%2Fb", "a;b=c", "a b", "..", ".", "a?b#c&d=e", "\u00fc\u202e" })
	void aMemberIsFoundAndRemovedRegardlessOfItsName(String name) throws Exception {
		String query = "?name=" + URLEncoder.encode(name, StandardCharsets.UTF_8);
		assertThat(get("actuator/cluster" + query).statusCode()).isEqualTo(404);
		try (NettyTransportFactory transports = new NettyTransportFactory();
				Cluster other = InternalCluster.create(
						ClusterConfig.of(MemberlistConfig.local(name)
							.withLabel("shop")
							.withTransport((transport) -> transport.withTcpTimeout(Eventually.TIMEOUT))
							.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress())
								.withBindPort(0))
							.withEncryption((encryption) -> encryption.withKeyring(Keyring.ofBase64(List.of(KEY))))),
						transports)) {
			other.start();
			int port = this.cluster.memberlist().localMember().address().getPort();
			result(other.join(List.of("127.0.0.1:" + port), false), "the join");
			await("the other member").until(() -> this.cluster.member(name).isPresent());
			assertThat(JsonPath.<String>read(get("actuator/cluster" + query).body(), "$.name")).isEqualTo(name);
			assertThat(delete("actuator/cluster" + query).statusCode()).as("a present member").isEqualTo(409);
			result(other.leave(), "the leave");
		}
		await("the leave").until(() -> !this.cluster.member(name).orElseThrow().status().isPresent());
		assertThat(delete("actuator/cluster" + query).statusCode()).isEqualTo(204);
		await("the end of the member").until(() -> this.cluster.member(name).isEmpty());
	}

	@Test
	void aDeletionWithoutANameIsABadRequest() {
		assertThat(delete("actuator/cluster").statusCode()).isEqualTo(400);
	}

	@Test
	void anUnknownKindOfMessageIsNotFound() {
		assertThat(post("actuator/cluster/letters", "{\"name\": \"a\"}").statusCode()).isEqualTo(404);
	}

	@Test
	void anEventIsPublished() {
		HttpResponse<String> response = post("actuator/cluster/events",
				"{\"name\": \"deploy\", \"payload\": \"v2\", \"coalesce\": true}");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(JsonPath.<Integer>read(response.body(), "$.bytes")).isEqualTo(2);
		response = post("actuator/cluster/events", "{\"name\": \"deploy\", \"payload\": \"" + "x".repeat(600) + "\"}");
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(JsonPath.<String>read(response.body(), "$.error")).contains("512");
		assertThat(post("actuator/cluster/events", "{\"payload\": \"v2\"}").statusCode()).isEqualTo(400);
	}

	@Test
	void aQueryIsSentAndAnswered() {
		eventually(() -> {
			String body = post("actuator/cluster/queries", "{\"name\": \"load\", \"payload\": \"cpu\", \"ack\": true, "
					+ "\"nodes\": \"nobody,self\", \"tags\": \"role=web\", \"timeout\": \"300ms\"}")
				.body();
			assertThat(JsonPath.<List<String>>read(body, "$.acks")).containsExactly("self");
			assertThat(JsonPath.<List<Object>>read(body, "$.answers")).hasSize(1);
			assertThat(JsonPath.<String>read(body, "$.answers[0].from")).isEqualTo("self");
			assertThat(JsonPath.<String>read(body, "$.answers[0].payload")).isEqualTo("load of cpu");
			assertThat(JsonPath.<String>read(body, "$.answers[0].encoding")).isEqualTo("text");
		});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			value = { "{\"name\": \"_serf_ping\"}|reserved for Serf's internal queries",
					"{\"name\": \"a\", \"timeout\": \"2m\"}|at most 60s",
					"{\"name\": \"a\", \"timeout\": 2}|such as '2s'",
					"{\"name\": \"a\", \"timeout\": \" 600 \"}|such as '600s'",
					"{\"name\": \"a\", \"tags\": \"db-password=a\"}|masked tag",
					"{\"name\": \"a\", \"tags\": \"role\"}|is not a tag" })
	void anInvalidQueryIsABadRequest(String request, String error) {
		HttpResponse<String> response = post("actuator/cluster/queries", request);
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(JsonPath.<String>read(response.body(), "$.error")).contains(error);
	}

	@ParameterizedTest
	@ValueSource(strings = { "events", "queries" })
	void aBlankNameIsABadRequest(String kind) {
		HttpResponse<String> response = post("actuator/cluster/" + kind, "{\"name\": \" \"}");
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(JsonPath.<String>read(response.body(), "$.error")).contains("'name' must not be blank");
	}

	@ParameterizedTest
	@ValueSource(strings = { "role=we", "role=eb", "role=w.b", "role=web|db", "role=(" })
	void aQueryMatchesTagsExactly(String tag) {
		HttpResponse<String> response = post("actuator/cluster/queries",
				"{\"name\": \"load\", \"ack\": true, \"tags\": \"" + tag + "\", \"timeout\": \"100ms\"}");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(JsonPath.<List<String>>read(response.body(), "$.acks")).isEmpty();
	}

	@Test
	void keysAreShownByFingerprintOnlyAndRotated() {
		String listed = get("actuator/clusterkeys").body();
		assertThat(JsonPath.<List<?>>read(listed, "$.keys")).hasSize(1);
		assertThat(JsonPath.<Integer>read(listed, "$.keys[0].members")).isOne();
		String before = JsonPath.read(listed, "$.keys[0].fingerprint");
		assertThat(before).matches("[0-9a-f]{8}");
		String rotated = post("actuator/clusterkeys/rotate", "{\"key\": \"" + OTHER_KEY + "\"}").body();
		assertThat(JsonPath.<Boolean>read(rotated, "$.complete")).as(rotated).isTrue();
		String after = get("actuator/clusterkeys").body();
		assertThat(JsonPath.<List<String>>read(after, "$.keys[*].fingerprint")).hasSize(1).doesNotContain(before);
		assertThat(List.of(listed, rotated, after)).noneMatch((body) -> body.contains(KEY) || body.contains(OTHER_KEY));
		// the other tests share the member
		post("actuator/clusterkeys/rotate", "{\"key\": \"" + KEY + "\"}");
	}

	@Test
	void anInvalidKeyIsABadRequestThatDoesNotQuoteIt() {
		HttpResponse<String> response = post("actuator/clusterkeys/install", "{\"key\": \"" + SECRET + "\"}");
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(response.body()).doesNotContain(SECRET);
		assertThat(post("actuator/clusterkeys/forge", "{\"key\": \"" + KEY + "\"}").statusCode()).isEqualTo(400);
	}

	@Test
	void membersAreJoinedAndRemoved() {
		HttpResponse<String> response = post("actuator/cluster", "{\"addresses\": \"127.0.0.1:1\"}");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(JsonPath.<Integer>read(response.body(), "$.reached")).isZero();
		assertThat(JsonPath.<Map<String, ?>>read(response.body(), "$.failures")).hasSize(1);
		assertThat(post("actuator/cluster", "{\"addresses\": \"\"}").statusCode()).isEqualTo(400);
		assertThat(delete("actuator/cluster/nobody?prune=true").statusCode()).isEqualTo(404);
		assertThat(delete("actuator/cluster/self").statusCode()).isEqualTo(409);
	}

	@Test
	void aJoinWithSoManyAddressesThatItWouldDelayTheEventLoopIsRefused() {
		HttpResponse<String> most = post("actuator/cluster", "{\"addresses\": \"" + ":1,".repeat(511) + ":1\"}");
		assertThat(most.statusCode()).isEqualTo(200);
		HttpResponse<String> tooMany = post("actuator/cluster", "{\"addresses\": \"" + ":1,".repeat(512) + ":1\"}");
		assertThat(tooMany.statusCode()).isEqualTo(400);
		assertThat(tooMany.body()).contains("512", "513");
	}

	@Test
	void healthAndInfoIncludeSerfDetails() {
		String health = get("actuator/health").body();
		assertThat(JsonPath.<String>read(health, "$.components.cluster.details.memberState")).isEqualTo("alive");
		assertThat(JsonPath.<Integer>read(health, "$.components.cluster.details.nameConflicts")).isZero();
		String info = get("actuator/info").body();
		assertThat(JsonPath.<String>read(info, "$.cluster.protocol")).isEqualTo("serf");
		assertThat(JsonPath.<Integer>read(info, "$.cluster.serfProtocolVersion")).isEqualTo(5);
	}

	@Test
	void thePropertiesShowNoSecret(@Autowired MembershipProperties properties) {
		assertThat(properties.toString()).doesNotContain(KEY, SECRET);
	}

	@Test
	void noEndpointShowsAKey() {
		for (String path : List.of("actuator/env", "actuator/configprops", "actuator/beans", "actuator/info",
				"actuator/health", "actuator/cluster", "actuator/clusterkeys", "actuator/clusterdiagnosis")) {
			assertThat(get(path).body()).as(path).isNotBlank().doesNotContain(KEY, SECRET);
		}
	}

	private JsonApi http() {
		return new JsonApi("http://127.0.0.1:" + this.port);
	}

	private HttpResponse<String> get(String path) {
		return http().send("GET", path, null);
	}

	private HttpResponse<String> delete(String path) {
		return http().send("DELETE", path, null);
	}

	private HttpResponse<String> post(String path, String body) {
		return http().send("POST", path, new RawValue(body));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		ClusterEndpointContributor regionContributor() {
			return (sections) -> sections.put("region", Map.of("name", "eu"));
		}

		@OnQuery("load")
		String load(String what) {
			return "load of " + what;
		}

	}

}
