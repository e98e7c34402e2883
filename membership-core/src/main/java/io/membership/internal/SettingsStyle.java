package io.membership.internal;

import org.immutables.value.Value;

/**
 * Makes Immutables generate {@code ImmutableProbeConfig} from {@code DefaultProbeConfig},
 * and so on, with no dependency at runtime.
 * <p>
 * Collections are plain values, so that their withers have the signatures that the API
 * declares. A group with a collection must copy it in a {@code @Value.Check} method.
 * Bytes are kept in a {@code ByteBuffer}, which compares its content but does not print
 * it.
 */
@Value.Style(typeAbstract = "Default*", jdkOnly = true, builtinContainerAttributes = false, from = "",
		allowedClasspathAnnotations = SuppressWarnings.class)
public @interface SettingsStyle {

}
