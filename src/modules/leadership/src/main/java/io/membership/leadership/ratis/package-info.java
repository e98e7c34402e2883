/** Consensus by Apache Ratis. The only package that knows it. */
@Internal
@NullMarked
package io.membership.leadership.ratis;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
