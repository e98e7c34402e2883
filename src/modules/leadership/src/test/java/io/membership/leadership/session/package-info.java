@NullMarked
package io.membership.leadership.session;

import org.jspecify.annotations.NullMarked;
