/** Health, meters and endpoint sections for jobs and the quorum. Not part of the API. */
@NullMarked
package io.membership.jobs.internal.actuate;

import org.jspecify.annotations.NullMarked;
