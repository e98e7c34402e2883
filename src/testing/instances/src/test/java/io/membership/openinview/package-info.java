/**
 * Tests of cached loads in web requests, with Hibernate and Tomcat. A separate package
 * keeps their entity out of the other tests' schemas.
 */
@NullMarked
package io.membership.openinview;

import org.jspecify.annotations.NullMarked;
