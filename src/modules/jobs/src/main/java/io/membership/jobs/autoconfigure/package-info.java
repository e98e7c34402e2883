/** Auto-configuration for jobs, owners and the quorum. */
@NullMarked
package io.membership.jobs.autoconfigure;

import org.jspecify.annotations.NullMarked;
