/** The replicated map, which is a state on an ordinary channel. */
@NullMarked
package io.membership.channel.internal.map;

import org.jspecify.annotations.NullMarked;
