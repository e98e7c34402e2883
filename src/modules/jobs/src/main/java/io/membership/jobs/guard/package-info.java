/**
 * Restricts annotated methods to the member that holds a lease, and makes up for missed
 * scheduled runs. Not part of the API.
 */
@Internal
@NullMarked
package io.membership.jobs.guard;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
