/**
 * Finds seeds through a table in the application's database. Not part of the API.
 */
@Internal
@NullMarked
package io.membership.spring.jdbc;

import io.membership.Internal;
import org.jspecify.annotations.NullMarked;
