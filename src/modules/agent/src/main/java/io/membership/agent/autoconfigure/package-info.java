/**
 * Auto-configuration of the Serf agent features.
 */
@NullMarked
package io.membership.agent.autoconfigure;

import org.jspecify.annotations.NullMarked;
