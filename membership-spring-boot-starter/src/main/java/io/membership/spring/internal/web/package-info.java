/** Makes the endpoints safe to use through a load balancer. */
@NullMarked
package io.membership.spring.internal.web;

import org.jspecify.annotations.NullMarked;
