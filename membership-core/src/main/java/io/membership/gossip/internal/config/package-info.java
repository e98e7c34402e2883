/**
 * The defaults and validation of the configuration interfaces, and their generated
 * implementations. The builders are not API, so that settings can be added.
 */
@NullMarked
@SettingsStyle
package io.membership.gossip.internal.config;

import io.membership.internal.SettingsStyle;
import org.jspecify.annotations.NullMarked;
