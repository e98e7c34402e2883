package io.membership.leadership.autoconfigure;

import org.apache.ratis.conf.RaftProperties;

/**
 * Changes the properties of Apache Ratis, for what the {@code membership.leadership.*}
 * properties do not cover. Beans of this type are called in their order, for voters and
 * for clients.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface RatisPropertiesCustomizer {

	/**
	 * Changes the properties.
	 * @param properties the properties so far
	 */
	void customize(RaftProperties properties);

}
