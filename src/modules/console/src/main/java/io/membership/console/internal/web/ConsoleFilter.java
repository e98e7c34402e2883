package io.membership.console.internal.web;

import java.io.IOException;

import io.membership.spring.internal.spi.EndpointPath;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.util.ClassUtils;

/**
 * Servlet filter that serves the console's page and resources, because an actuator
 * endpoint cannot set the headers that they require. Runs after Spring Security's
 * filters.
 */
public final class ConsoleFilter implements Filter, AopInfrastructureBean {

	private static final boolean SPRING_SECURITY_PRESENT = ClassUtils
		.isPresent("org.springframework.security.web.csrf.CsrfToken", ConsoleFilter.class.getClassLoader());

	private final ConsoleFiles files = new ConsoleFiles();

	private final EndpointPath path;

	public ConsoleFilter(EndpointPath path) {
		this.path = path;
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		String rest = ServletRequests.pathWithinEndpoint(request, this.path);
		if (rest == null || !tryServeConsole((HttpServletRequest) request, (HttpServletResponse) response, rest)) {
			chain.doFilter(request, response);
		}
	}

	private boolean tryServeConsole(HttpServletRequest request, HttpServletResponse response, String rest)
			throws IOException {
		if (rest.isEmpty()) {
			if (!ServletRequests.acceptsMediaType(request, "text/html")) {
				return false;
			}
			response.setStatus(HttpServletResponse.SC_FOUND);
			response.setHeader("Location", ConsoleFiles.trailingSlashRedirect(request.getRequestURI()));
			response.setHeader("Cache-Control", "no-store");
			return true;
		}
		ConsoleFile file = rest.equals("/")
				? this.files.renderIndexPage(SPRING_SECURITY_PRESENT ? Csrf.header(request) : null)
				: this.files.find(rest.substring(1));
		if (file == null) {
			return false;
		}
		file.headers().forEach(response::setHeader);
		if (file.matchesETag(request.getHeader("If-None-Match"))) {
			response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
			return true;
		}
		response.setContentLength(file.body().length);
		response.getOutputStream().write(file.body());
		return true;
	}

	/** Loaded only if Spring Security is on the class path. */
	private static final class Csrf {

		private static @Nullable CsrfHeader header(HttpServletRequest request) {
			return (request.getAttribute(CsrfToken.class.getName()) instanceof CsrfToken token)
					? new CsrfHeader(token.getHeaderName(), token.getToken()) : null;
		}

	}

}
