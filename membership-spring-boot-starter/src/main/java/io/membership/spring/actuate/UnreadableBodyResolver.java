package io.membership.spring.actuate;

import java.io.IOException;

import io.membership.Internal;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.Ordered;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;

/**
 * Responds with an example if a request body is a JSON array or not JSON at all. Spring
 * Boot would return a bare 400 before the operation and its advisors are called.
 */
@Internal
public final class UnreadableBodyResolver implements HandlerExceptionResolver, Ordered, AopInfrastructureBean {

	@Override
	public @Nullable ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response,
			@Nullable Object handler, Exception ex) {
		Object pattern = request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
		ErrorDescriptor error = (ex instanceof HttpMessageNotReadableException && pattern != null)
				? ClusterRequestAdvisor.explainBody(pattern.toString()) : null;
		if (error == null) {
			return null;
		}
		response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
		response.setContentType(MediaType.APPLICATION_JSON_VALUE);
		try {
			response.getOutputStream().write(JsonMapper.shared().writeValueAsBytes(error));
		}
		catch (IOException gone) {
			// the client has disconnected
		}
		return new ModelAndView();
	}

	/** Comes before the resolvers of Spring MVC and the application. */
	@Override
	public int getOrder() {
		return -1;
	}

}
