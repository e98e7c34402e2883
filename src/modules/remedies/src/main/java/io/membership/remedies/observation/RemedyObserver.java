package io.membership.remedies.observation;

import io.membership.remedies.Remedy;

/**
 * Decorates remedies so that their steps can be observed. This interface does not depend
 * on Micrometer; an implementation is auto-configured when an {@code ObservationRegistry}
 * is available.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface RemedyObserver {

	/**
	 * Decorates a remedy.
	 * @param remedy the remedy
	 * @return an equivalent remedy whose steps are observed
	 */
	Remedy observe(Remedy remedy);

}
