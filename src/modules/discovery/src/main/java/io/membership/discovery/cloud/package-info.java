/**
 * The cluster's implementations of Spring Cloud's registration types.
 */
@NullMarked
package io.membership.discovery.cloud;

import org.jspecify.annotations.NullMarked;
