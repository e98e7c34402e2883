/**
 * Records observations of sent and handled messages.
 */
@NullMarked
package io.membership.spring.internal.observation;

import org.jspecify.annotations.NullMarked;
