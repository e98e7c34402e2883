/**
 * The endpoint and the meters of service discovery.
 */
@NullMarked
package io.membership.discovery.internal.actuate;

import org.jspecify.annotations.NullMarked;
