/** Servlet and WebFlux filters that serve the console and its event stream. */
@NullMarked
package io.membership.console.internal.web;

import org.jspecify.annotations.NullMarked;
