package io.membership.console.internal.web;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.console.internal.history.HistoryEntry;
import io.membership.console.internal.history.HistoryLifecycle;
import io.membership.testing.BrowserTab;
import io.membership.testing.RequiresProgram;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfTokenRequestAttributeHandler;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.csrf.CookieServerCsrfTokenRepository;
import org.springframework.security.web.server.csrf.ServerCsrfTokenRequestAttributeHandler;
import org.springframework.security.web.server.csrf.XorServerCsrfTokenRequestAttributeHandler;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Publishes an event from a browser with each usual CSRF setup of Spring Security. The
 * setups take turns in one application with a context path. The page stays open, so its
 * original token and the cookies of earlier setups are outdated, as after a new login.
 */
@RequiresProgram("chromium")
class ConsoleCsrfTests extends BrowserTestSupport {

	private final Map<String, String> notices = new TreeMap<>();

	@Test
	void anOperationRunsOnceWithEachServletSetup() {
		CookieCsrfTokenRepository cookie = CookieCsrfTokenRepository.withHttpOnlyFalse();
		CookieCsrfTokenRepository renamed = new CookieCsrfTokenRepository();
		renamed.setCookieName("SHOP-TOKEN");
		renamed.setHeaderName("X-SHOP-TOKEN");
		Map<String, Customizer<CsrfConfigurer<HttpSecurity>>> setups = new TreeMap<>();
		setups.put("cookie", (csrf) -> csrf.csrfTokenRepository(cookie));
		setups.put("cookie-http-only", (csrf) -> csrf.csrfTokenRepository(renamed));
		setups.put("cookie-plain", (csrf) -> csrf.csrfTokenRepository(cookie)
			.csrfTokenRequestHandler(new CsrfTokenRequestAttributeHandler()));
		setups.put("disabled", CsrfConfigurer::disable);
		setups.put("session", Customizer.withDefaults());
		setups.put("spa", CsrfConfigurer::spa);
		setups.put("stateless-cookie", setups.get("cookie"));
		setups.put("stateless-spa", setups.get("spa"));
		try (ConfigurableApplicationContext application = start(WebApplicationType.SERVLET, ServletChain.class);
				BrowserTab page = open(application)) {
			setups.forEach((name, setup) -> {
				HttpSecurity http = application.getBean(HttpSecurity.class);
				if (name.startsWith("stateless")) {
					http.sessionManagement(
							(sessions) -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS));
				}
				application.getBean(ServletChain.class).filters = http.csrf(setup)
					.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
					.httpBasic(Customizer.withDefaults())
					.build()
					.getFilters();
				publish(page, name);
			});
			assertEachWasPublishedOnce(application);
		}
	}

	@Test
	void anOperationRunsOnceWithEachReactiveSetup() {
		CookieServerCsrfTokenRepository cookie = CookieServerCsrfTokenRepository.withHttpOnlyFalse();
		Map<String, Customizer<ServerHttpSecurity.CsrfSpec>> setups = new TreeMap<>();
		setups.put("cookie", (csrf) -> csrf.csrfTokenRepository(cookie));
		setups.put("cookie-plain", (csrf) -> csrf.csrfTokenRepository(cookie)
			.csrfTokenRequestHandler(new ServerCsrfTokenRequestAttributeHandler()));
		setups.put("session", Customizer.withDefaults());
		setups.put("spa", (csrf) -> csrf.csrfTokenRepository(cookie)
			.csrfTokenRequestHandler(new XorServerCsrfTokenRequestAttributeHandler()::handle));
		try (ConfigurableApplicationContext application = start(WebApplicationType.REACTIVE, ReactiveChain.class);
				BrowserTab page = open(application)) {
			setups.forEach((name, setup) -> {
				application.getBean(ReactiveChain.class).filters = application.getBean(ServerHttpSecurity.class)
					.csrf(setup)
					.build()
					.getWebFilters();
				publish(page, name);
			});
			assertEachWasPublishedOnce(application);
		}
	}

	private void publish(BrowserTab page, String name) {
		submit(page, name);
		submit(page, name + "-again");
		assertThat(page.evaluate("writes").asInt()).as("requests for the second operation with %s", name).isOne();
	}

	private void submit(BrowserTab page, String name) {
		page.evaluate("""
				{
					login();
					window.writes = 0;
					document.querySelector('#notices').replaceChildren();
					const name = document.querySelector('[placeholder=deploy]');
					name.value = '%s';
					name.dispatchEvent(new Event('input'));
					name.form.requestSubmit();
					document.querySelector('#dialog-yes').click();
				}
				""".formatted(name));
		page.await("Boolean(window.lastNotice = document.querySelector('.notice')?.textContent)");
		this.notices.put(name, page.evaluate("lastNotice").asString());
	}

	private void assertEachWasPublishedOnce(ConfigurableApplicationContext application) {
		assertThat(this.notices.entrySet()).allMatch((notice) -> notice.getValue().endsWith("was published."));
		eventually(() -> assertThat(application.getBean(HistoryLifecycle.class).history().entriesAfter(0))
			.filteredOn((entry) -> entry.kind().equals("event"))
			.map(HistoryEntry::name)
			.containsExactlyInAnyOrderElementsOf(this.notices.keySet()));
	}

	private static BrowserTab open(ConfigurableApplicationContext application) {
		String port = application.getEnvironment().getProperty("local.server.port");
		BrowserTab page = browser.open("http://127.0.0.1:" + port + "/shop/actuator/clusterconsole/#messages", 1280,
				900, "light");
		page.await(
				"document.querySelector('#connection')?.textContent === 'Live' && document.querySelector('#health').textContent !== 'Checking'");
		page.evaluate("""
				// a hidden page does not poll, so no request meets a setup before the login
				Object.defineProperty(document, 'hidden', {value: true});
				// stands in for the browser's login dialog
				function login() {
					const request = new XMLHttpRequest();
					request.open('GET', '../clusterconsole', false, 'user', 'secret');
					request.setRequestHeader('Accept', 'application/json');
					request.send();
				}
				const send = fetch;
				window.fetch = async (url, options) => {
					window.writes += options.method ? 1 : 0;
					const response = await send(url, options);
					response.status === 401 && login();
					return response;
				};
				""");
		return page;
	}

	private static ConfigurableApplicationContext start(WebApplicationType type, Class<?> chain) {
		return new SpringApplicationBuilder(chain).web(type)
			.properties("server.port=0", "server.shutdown=immediate", "server.servlet.context-path=/shop",
					"spring.webflux.base-path=/shop", "membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.profile=local", "management.endpoints.web.exposure.include=cluster,clusterconsole",
					"management.endpoints.access.default=unrestricted", "spring.security.user.password=secret")
			.run();
	}

	/** An application whose servlet security filters can be replaced. */
	@EnableAutoConfiguration
	static class ServletChain implements SecurityFilterChain {

		private volatile List<Filter> filters = List.of();

		@Override
		public boolean matches(HttpServletRequest request) {
			return true;
		}

		@Override
		public List<Filter> getFilters() {
			return this.filters;
		}

	}

	/** An application whose reactive security filters can be replaced. */
	@EnableAutoConfiguration
	@EnableWebFluxSecurity
	static class ReactiveChain implements SecurityWebFilterChain {

		private volatile Flux<WebFilter> filters = Flux.just((exchange, chain) -> chain.filter(exchange));

		@Override
		public Mono<Boolean> matches(ServerWebExchange exchange) {
			return Mono.just(true);
		}

		@Override
		public Flux<WebFilter> getWebFilters() {
			return this.filters;
		}

	}

}
