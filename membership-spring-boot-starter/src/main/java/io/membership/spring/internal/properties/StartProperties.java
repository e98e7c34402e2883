package io.membership.spring.internal.properties;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Conditions for application startup.
 *
 * @param minMembers Number of members, including this one, that startup waits for within
 * wait-for-join. Raise it if the application must not serve in a cluster that is still
 * too small.
 */
public record StartProperties(@DefaultValue("2") int minMembers) {

}
