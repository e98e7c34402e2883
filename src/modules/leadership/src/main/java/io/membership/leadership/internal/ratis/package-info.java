/** Consensus by Apache Ratis. The only package that knows it. */
@NullMarked
package io.membership.leadership.internal.ratis;

import org.jspecify.annotations.NullMarked;
