/** Auto-configuration for the remediation of unhealthy members. */
@NullMarked
package io.membership.remedies.autoconfigure;

import org.jspecify.annotations.NullMarked;
