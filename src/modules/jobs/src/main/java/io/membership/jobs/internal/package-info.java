/**
 * The running coordination, which the leadership module shares.
 */
@NullMarked
package io.membership.jobs.internal;

import org.jspecify.annotations.NullMarked;
