/**
 * A workload of real Spring applications. All of its code is in the tests.
 */
@NullMarked
package io.membership.workload;

import org.jspecify.annotations.NullMarked;
