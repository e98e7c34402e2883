/**
 * Connections to members in containers, for Testcontainers and Docker Compose.
 */
@NullMarked
package io.membership.spring.internal.container;

import org.jspecify.annotations.NullMarked;
