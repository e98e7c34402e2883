/**
 * DNS lookups that bypass the JVM's cache, and tell a name that does not exist from a
 * name server that fails.
 */
@NullMarked
package io.membership.internal.runtime.dns;

import org.jspecify.annotations.NullMarked;
