@NullMarked
package io.membership.leadership.internal.session;

import org.jspecify.annotations.NullMarked;
