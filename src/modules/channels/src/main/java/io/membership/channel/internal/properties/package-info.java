/** The properties of the module. */
@NullMarked
package io.membership.channel.internal.properties;

import org.jspecify.annotations.NullMarked;
