/**
 * Tests of {@code @MembershipTest(instances = n)} with the libraries of real
 * applications.
 */
@NullMarked
package io.membership.instances;

import org.jspecify.annotations.NullMarked;
