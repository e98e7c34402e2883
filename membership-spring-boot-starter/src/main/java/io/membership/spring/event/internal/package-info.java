/**
 * Finds the annotated handler methods of an application and dispatches events to them.
 * Not part of the API.
 */
@NullMarked
package io.membership.spring.event.internal;

import org.jspecify.annotations.NullMarked;
