/**
 * The local member and payload conversion, shared by the starter and the modules.
 */
@NullMarked
package io.membership.spring.internal;

import org.jspecify.annotations.NullMarked;
