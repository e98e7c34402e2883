/**
 * Support for testing applications that are cluster members: safe defaults for every
 * application in a test, and real members in one JVM.
 */
@NullMarked
package io.membership.test;

import org.jspecify.annotations.NullMarked;
