/**
 * Auto-configuration and meters of the channels.
 */
@NullMarked
package io.membership.channel.autoconfigure;

import org.jspecify.annotations.NullMarked;
