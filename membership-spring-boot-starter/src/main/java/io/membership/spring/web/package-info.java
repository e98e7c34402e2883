/**
 * Protects web pages and endpoints that have no authentication from requests by other
 * websites.
 */
@Internal
@NullMarked
package io.membership.spring.web;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
