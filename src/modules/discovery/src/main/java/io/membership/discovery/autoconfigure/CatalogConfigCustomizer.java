package io.membership.discovery.autoconfigure;

import io.membership.catalog.CatalogConfig;

/**
 * Callback for customizing the service discovery settings after the properties have been
 * applied, for example limits, or additional catalogs to keep in sync. Beans of this type
 * are applied in order.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface CatalogConfigCustomizer {

	/**
	 * Returns the changed settings.
	 * @param config the settings so far
	 * @return the settings to use
	 */
	CatalogConfig customize(CatalogConfig config);

}
