/**
 * Restricts annotated methods to the member that owns their job, and makes up for missed
 * scheduled runs. Not part of the API.
 */
@NullMarked
package io.membership.jobs.internal.guard;

import org.jspecify.annotations.NullMarked;
