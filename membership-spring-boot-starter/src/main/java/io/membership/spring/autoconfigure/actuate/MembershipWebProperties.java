package io.membership.spring.autoconfigure.actuate;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code membership.web.*} properties: web requests.
 *
 * @param allowedHosts Comma-separated list of host names by which browsers may call this
 * application. Requests to another name that change the cluster are rejected unless they
 * are authenticated, because a website could have sent them through an operator's
 * browser. *.example.com matches all subdomains, and * matches any name.
 * @param checkAllRequests Whether to reject all requests to other host names, not only
 * those that change the cluster. Use it for applications that show private data without
 * authentication, for example on a developer's machine.
 * @since 0.1.0
 */
@ConfigurationProperties("membership.web")
public record MembershipWebProperties(@DefaultValue List<String> allowedHosts,
		@DefaultValue("false") boolean checkAllRequests) {

}
