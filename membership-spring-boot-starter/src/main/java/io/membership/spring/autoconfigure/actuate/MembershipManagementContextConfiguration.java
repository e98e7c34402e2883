package io.membership.spring.autoconfigure.actuate;

import io.membership.Internal;
import io.membership.spring.actuate.UnreadableBodyResolver;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * Configuration of the management web server, which may have a separate port and context.
 */
@Internal
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnClass({ HandlerExceptionResolver.class, JsonMapper.class })
public class MembershipManagementContextConfiguration {

	@Bean
	UnreadableBodyResolver membershipUnreadableBodyResolver() {
		return new UnreadableBodyResolver();
	}

}
