/** Small applications, as users write them. */
@NullMarked
package io.membership.compatibility;

import org.jspecify.annotations.NullMarked;
