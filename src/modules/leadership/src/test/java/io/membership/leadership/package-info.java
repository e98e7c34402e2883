@NullMarked
package io.membership.leadership;

import org.jspecify.annotations.NullMarked;
