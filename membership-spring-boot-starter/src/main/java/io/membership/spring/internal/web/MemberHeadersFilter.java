package io.membership.spring.internal.web;

import java.io.IOException;
import java.util.Objects;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.Ordered;

/** Adds the {@link MemberHeaders} in a servlet application. */
public final class MemberHeadersFilter implements Filter, Ordered, AopInfrastructureBean {

	private final MemberHeaders headers;

	public MemberHeadersFilter(MemberHeaders headers) {
		this.headers = headers;
	}

	@Override
	public int getOrder() {
		return MemberHeaders.FILTER_ORDER;
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		if (request instanceof HttpServletRequest http && response instanceof HttpServletResponse httpResponse
				&& this.headers.applyTo(Objects.requireNonNullElse(http.getPathInfo(), http.getServletPath()))) {
			this.headers.forEach(httpResponse::setHeader);
			// HTTP/2 forbids the Connection header.
			chain.doFilter(request, http.getProtocol().equals("HTTP/1.1") ? new StatusHeaders(httpResponse) : response);
		}
		else {
			chain.doFilter(request, response);
		}
	}

	private static final class StatusHeaders extends HttpServletResponseWrapper {

		StatusHeaders(HttpServletResponse response) {
			super(response);
		}

		@Override
		public void setStatus(int status) {
			super.setStatus(status);
			MemberHeaders.forStatus(status, this::setHeader);
		}

	}

}
