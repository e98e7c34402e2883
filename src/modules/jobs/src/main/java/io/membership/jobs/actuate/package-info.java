/** Health, meters and endpoint sections for jobs and the quorum. Not part of the API. */
@Internal
@NullMarked
package io.membership.jobs.actuate;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
