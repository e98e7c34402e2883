package io.membership.spring.actuate;

import java.util.Map;

/**
 * Adds top-level sections to the response of the {@code cluster} endpoint. Beans of this
 * type are called in order for each request, possibly concurrently, and should not block.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface ClusterEndpointContributor {

	/**
	 * Adds sections. A name must differ from the built-in fields of the response. Values
	 * are serialized as JSON and are not sanitized; in a native image, their types need
	 * reflection hints.
	 * @param sections the sections by name, including those of earlier contributors
	 */
	void contribute(Map<String, Object> sections);

}
