package io.membership.discovery.internal.registration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Sets the actual ports of the web servers in the application's service; they differ from
 * the configured ones if those are 0. Follows the web servers of child contexts too,
 * whose events reach their parents.
 */
public final class WebServerPorts
		implements ApplicationListener<ApplicationEvent>, ApplicationContextAware, Ordered, AopInfrastructureBean {

	private static final String MANAGEMENT_NAMESPACE = "management";

	private static final String SERVLET_CONTEXT_BEAN_NAME = "servletContext";

	private static final Logger logger = LoggerFactory.getLogger(WebServerPorts.class);

	private final ApplicationService service;

	private @Nullable ApplicationContext context;

	public WebServerPorts(ApplicationService service) {
		this.service = service;
	}

	@Override
	public void setApplicationContext(ApplicationContext applicationContext) {
		this.context = applicationContext;
	}

	/**
	 * Handles the start of a web server and the close of its context. A separate server
	 * for the actuator does not count as the service's.
	 */
	@Override
	@SuppressWarnings("ReferenceEquality")
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof WebServerInitializedEvent initialized) {
			onWebServerInitialized(initialized);
		}
		else if (event instanceof ContextClosedEvent closed) {
			onContextClosed(closed.getApplicationContext());
		}
		else if (event instanceof ContextRefreshedEvent refreshed
				&& refreshed.getApplicationContext() == this.context) {
			warnIfServletContainerPortUnknown(this.context);
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@SuppressWarnings("ReferenceEquality")
	private synchronized void onWebServerInitialized(WebServerInitializedEvent event) {
		int port = event.getWebServer().getPort();
		if (WebServerApplicationContext.hasServerNamespace(event.getApplicationContext(), MANAGEMENT_NAMESPACE)) {
			this.service.setManagementPort(port);
			return;
		}
		if (this.service.webServerContext() != null
				&& this.service.webServerContext() != event.getApplicationContext()) {
			logger.info("The application is registered with the port of its first web server; port {} of another one "
					+ "is not registered", port);
			return;
		}
		this.service.setWebServerContext(event.getApplicationContext());
		this.service.onServerStarted(port);
	}

	/** Handles child contexts only; the lifecycle deregisters when this one closes. */
	@SuppressWarnings("ReferenceEquality")
	private synchronized void onContextClosed(ApplicationContext closed) {
		if (closed == this.service.webServerContext() && closed != this.context) {
			this.service.onServerStopping();
			this.service.setWebServerContext(null);
		}
	}

	private void warnIfServletContainerPortUnknown(ApplicationContext refreshed) {
		if (!this.service.hasPort() && !hasEmbeddedWebServer(refreshed) && isInServletContainer(refreshed)) {
			logger.warn("Not registered as a service: the application runs in a servlet container, whose port is "
					+ "unknown to it. Set membership.services.registration.port to that port, or "
					+ "membership.services.registration.enabled=false.");
		}
	}

	/** An asynchronous multicaster may not have reported a running server yet. */
	private static boolean hasEmbeddedWebServer(ApplicationContext refreshed) {
		return refreshed instanceof WebServerApplicationContext web && web.getWebServer() != null;
	}

	/**
	 * Looks for the {@code ServletContext} bean by name, because the servlet API may be
	 * absent.
	 */
	private static boolean isInServletContainer(ApplicationContext refreshed) {
		return refreshed.containsLocalBean(SERVLET_CONTEXT_BEAN_NAME)
				&& !isMock(refreshed.getBean(SERVLET_CONTEXT_BEAN_NAME).getClass());
	}

	/** Checks superclasses too, because Spring Boot extends Spring's mock. */
	private static boolean isMock(Class<?> type) {
		return type.getName().startsWith("org.springframework.mock.")
				|| (type.getSuperclass() != null && isMock(type.getSuperclass()));
	}

}
