package io.membership.leadership.autoconfigure;

import org.apache.ratis.conf.RaftProperties;

/**
 * Callback for customizing Apache Ratis settings that the {@code membership.leadership.*}
 * properties do not cover. Beans of this type are applied in order, for voters and for
 * clients.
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
