/** The tag by which members announce the scope of their jobs. */
@NullMarked
package io.membership.jobs.internal.scope;

import org.jspecify.annotations.NullMarked;
