/**
 * Finds the annotated handler methods of an application and dispatches events to them.
 * Not part of the API.
 */
@NullMarked
package io.membership.spring.internal.handler;

import org.jspecify.annotations.NullMarked;
