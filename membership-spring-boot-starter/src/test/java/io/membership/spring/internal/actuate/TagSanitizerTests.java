package io.membership.spring.internal.actuate;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.actuate.endpoint.SanitizingFunction;

import static org.assertj.core.api.Assertions.assertThat;

class TagSanitizerTests {

	private final TagSanitizer sanitizer = new TagSanitizer(
			List.of(SanitizingFunction.sanitizeValue().ifKeyEquals("membership.tags.private-url")));

	@ParameterizedTest
	@CsvSource({ "grpc-address, 10.0.0.5:9090", "url, http://10.0.0.5:8080", "address, 10.0.0.5",
			"baseUri, https://shop-1.example.org", "address, [2001:db8::5]:9090", "url, git+ssh://shop_1:22",
			"docs, https://example.org/@shop", "login, https://keycloak:8443", "owner, team@example.org",
			"image, shop:1.2@sha256:0a1b", "bypass, true", "login, token-service:8443" })
	void anAddressIsShown(String name, String value) {
		assertThat(this.sanitizer.sanitize(Map.of(name, value))).containsEntry(name, value);
	}

	@ParameterizedTest
	@CsvSource({ "url, http://admin:secret@db:80", "url, http://secret@db", "address, admin:secret@db:80",
			"address, admin:secret", "url, https://db/secret", "url, https://db?secret", "url, https://db#secret",
			"url, sqlserver://db:1433;password=secret", "urls, 'http://db,http://secret@db'", "password, db:80",
			"api-key, secret", "credentials-url, http://db:80", "private-url, http://db:80",
			"database, postgres://admin:secret@db/shop", "db, jdbc:postgresql://db/shop?user=a&password=x",
			"db, jdbc:sqlserver://db;PWD=x", "db, jdbc:oracle:thin:scott/tiger@db:1521", "db, admin:x@tcp(db)/shop",
			"db, postgres://admin:a/b@db", "hook, https://example.org/?api_key=x",
			"blob, https://example.org/a?sv=1&sig=x", "db, '{\"password\": \"x\"}'", "password-of-db, x",
			"db.passwd, x", "db.pass, x", "DB_PASS, x", "api-keys, x", "header, Bearer x", "db, password: x" })
	void aValueThatCanHoldASecretIsMasked(String name, String value) {
		assertThat(this.sanitizer.sanitize(Map.of(name, value))).containsEntry(name, "******");
	}

	@Test
	void aUrlWithCredentialsIsMaskedInAValueOfSeveralLines() {
		assertThat(this.sanitizer.sanitize(Map.of("database", "postgres://admin:secret@db/shop\n")))
			.containsEntry("database", "******");
	}

}
