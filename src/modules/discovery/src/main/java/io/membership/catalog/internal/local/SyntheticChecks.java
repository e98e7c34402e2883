package io.membership.catalog.internal.local;

import java.util.List;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CheckResult;

/**
 * Synthetic checks that the local member adds to its services. Their output is published
 * as the {@linkplain CatalogInstance#reason() reason} of the instance. Confined to the
 * event loop.
 */
interface SyntheticChecks {

	/** Returns the results that currently apply to a service, if any. */
	List<CheckResult> resultsFor(String id);

	default void onDeregistered(String id) {
	}

}
