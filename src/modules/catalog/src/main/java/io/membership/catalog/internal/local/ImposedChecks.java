package io.membership.catalog.internal.local;

import java.util.List;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CheckResult;

/**
 * Checks that this member adds to those of its services. Other members learn their output
 * as the {@linkplain CatalogInstance#reason() reason} of the health. Event-loop only.
 */
interface ImposedChecks {

	/** Returns the results that now count for a service, none if it is not affected. */
	List<CheckResult> of(String id);

	/** Called when a service is no longer registered. */
	default void deregistered(String id) {
	}

}
