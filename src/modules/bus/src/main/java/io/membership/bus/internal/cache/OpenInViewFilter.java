package io.membership.bus.internal.cache;

import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Reports each dispatch of a request to the {@link CacheClock}, because a request keeps
 * the entities that it has loaded under open-in-view. Runs first, because another filter
 * may open the persistence context.
 */
public final class OpenInViewFilter extends OncePerRequestFilter implements Ordered, AopInfrastructureBean {

	/** What Spring binds to a thread for JPA, and also for a Hibernate session. */
	public static final String HOLDER_CLASS = "org.springframework.orm.jpa.EntityManagerHolder";

	private static final String START_ATTRIBUTE = OpenInViewFilter.class.getName() + ".START";

	private final CacheClock clock;

	public OpenInViewFilter(CacheClock clock) {
		this.clock = clock;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		// An asynchronous dispatch inherits the persistence context of the first one.
		long start = (request.getAttribute(START_ATTRIBUTE) instanceof Long first) ? first : this.clock.now();
		request.setAttribute(START_ATTRIBUTE, start);
		this.clock.beginDispatch(request, start, this::hasPersistenceContext);
		try {
			chain.doFilter(request, response);
		}
		finally {
			this.clock.end(request);
		}
	}

	private boolean hasPersistenceContext() {
		return TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.flatMap(
					(resource) -> Stream.<Class<?>>iterate(resource.getClass(), Objects::nonNull, Class::getSuperclass))
			.anyMatch((type) -> type.getName().equals(HOLDER_CLASS));
	}

	@Override
	protected boolean shouldNotFilterAsyncDispatch() {
		return false;
	}

	@Override
	protected boolean shouldNotFilterErrorDispatch() {
		return false;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
