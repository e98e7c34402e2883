package io.membership.spring.autoconfigure;

import io.membership.gossip.MemberlistConfig;

/**
 * Callback for customizing the settings of the gossip layer after the {@code
 * membership.*} properties have been applied. Beans of this type are applied once, in
 * order, when the member is created.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface MemberlistConfigCustomizer {

	/**
	 * Returns the changed settings. Derive them from the given ones, because new settings
	 * lack the values of all properties, including the cluster name.
	 * @param config the settings so far
	 * @return the settings to use
	 */
	MemberlistConfig customize(MemberlistConfig config);

}
