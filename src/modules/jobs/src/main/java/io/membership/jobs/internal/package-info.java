/**
 * The running coordination. Not part of the API.
 */
@NullMarked
package io.membership.jobs.internal;

import org.jspecify.annotations.NullMarked;
