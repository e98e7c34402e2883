@NullMarked
package io.membership.leadership.integration;

import org.jspecify.annotations.NullMarked;
