/** The console: a web page for the clusters of the application, and its live events. */
@Internal
@NullMarked
package io.membership.console.web;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
