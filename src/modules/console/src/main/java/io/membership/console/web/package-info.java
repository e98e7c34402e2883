/** Servlet and WebFlux filters that serve the console and its event stream. */
@Internal
@NullMarked
package io.membership.console.web;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
