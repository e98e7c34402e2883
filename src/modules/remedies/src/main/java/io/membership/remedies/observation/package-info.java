/** Micrometer observations for remediation steps. */
@NullMarked
package io.membership.remedies.observation;

import org.jspecify.annotations.NullMarked;
