package io.membership.compatibility;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

import javax.tools.ToolProvider;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.JsonApi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring selects a JSON library by its presence, so the starter must bring none. Only the
 * application's own jars are filtered here, never those that Maven resolves for the
 * starter.
 */
@Tag("ci")
class JsonLibraryTests {

	/** The class path that has only the starter and discovery. */
	private static final String STARTER = "starter";

	private static final String KEY = "////AAAAAAAAAAAAAAAAAA==";

	private static final String NEW_KEY = "++++AAAAAAAAAAAAAAAAAA==";

	@TempDir
	Path folder;

	@Test
	void anMvcApplicationKeepsJackson2() throws IOException {
		anApplicationKeepsItsJsonLibrary(Library.JACKSON_2, Stack.MVC);
	}

	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "JACKSON_2, WEBFLUX", "GSON, MVC", "GSON, WEBFLUX", "JACKSON_3, MVC", "JACKSON_3, WEBFLUX" })
	void anApplicationKeepsItsJsonLibrary(Library library, Stack stack) throws IOException {
		String own = Applications.select("json",
				(jar) -> !jar.matches(library.otherJars) && !jar.matches(stack.otherJars));
		assertThat(own).doesNotContain("membership-core");
		Path keyring = Files.writeString(this.folder.resolve("keyring"), "[\"" + KEY + "\"]");
		String main = JsonApplication.class.getName();
		try (Applications applications = new Applications()) {
			ApplicationProcess with = applications.launch("with", own + File.pathSeparator + Applications.read(STARTER),
					main,
					Map.of("membership.encryption.keyring-file", keyring, "management.endpoint.clusterkeys.access",
							"unrestricted", "management.endpoint.clusterservices.access", "unrestricted"));
			assertUses(library, applications.launch("without", own, main, Map.of()));
			assertUses(library, with);

			JsonNode member = with.actuator().get("cluster").get("members").get(0);
			assertThat(member.get("address").asString()).isEqualTo(with.address());
			assertThat(Instant.parse(member.get("since").asString())).isAfter(Instant.EPOCH);

			JsonNode condition = with.actuator().get("clusterdiagnosis").get("condition");
			assertThat(Instant.parse(condition.get("clock").asString())).isAfter(Instant.EPOCH);

			with.actuator().post("clusterservices", Map.of("maintenance", "true", "reason", "upgrade"));
			JsonNode check = with.actuator().get("clusterservices").at("/local/services/0/checks/0");
			assertThat(Instant.parse(check.get("since").asString())).isAfter(Instant.EPOCH);

			with.actuator().post("clusterkeys/install", Map.of("key", NEW_KEY));
			assertThat(Files.readString(keyring)).isEqualTo("[\n  \"" + KEY + "\",\n  \"" + NEW_KEY + "\"\n]");
		}
	}

	@Test
	void codeThatUsesAMemberCompilesWithoutJacksonAndWithoutAWarning() throws IOException {
		Path source = Files.writeString(this.folder.resolve("User.java"), """
				class User {
					String name = io.membership.ClusterMember.of("a", java.util.Map.of()).name();
					boolean internal = io.membership.internal.spi.MemberDetails.of(null).suspect();
				}""");
		ByteArrayOutputStream output = new ByteArrayOutputStream();
		int status = ToolProvider.getSystemJavaCompiler()
			.run(null, output, output, "-Xlint:all,-path", "-Werror", "-proc:none", "-cp",
					Applications.select(STARTER, (jar) -> !jar.startsWith("jackson-")), source.toString());
		assertThat(status).as("%s", output).isZero();
	}

	private static void assertUses(Library library, ApplicationProcess application) {
		application.awaitReady();
		JsonApi http = application.http();
		assertThat(http.post("echo", Map.of(library.field, "7"))).hasToString("{\"" + library.field + "\":\"7\"}");
		assertThat(http.send("GET", "rest-client", null).body()).isEqualTo("Order[orderId=7]");
		assertThat(http.send("GET", "web-client", null).body()).isEqualTo("Order[orderId=7]");
	}

	enum Library {

		JACKSON_2("order_id", ".*gson.*|jackson-\\D+-3.*|spring.*-jackson-.*"),

		GSON("order-id", ".*jackson.*"),

		JACKSON_3("orderId", ".*gson.*|jackson-(?!annotations).*-2\\..*|spring.*-jackson2-.*");

		private final String field;

		private final String otherJars;

		Library(String field, String otherJars) {
			this.field = field;
			this.otherJars = otherJars;
		}

	}

	enum Stack {

		MVC(".*(netty|boot-webflux).*"), WEBFLUX(".*(tomcat|servlet|webmvc|http-converter).*");

		private final String otherJars;

		Stack(String otherJars) {
			this.otherJars = otherJars;
		}

	}

}
