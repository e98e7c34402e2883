/**
 * Finds seeds through a table in the application's database. Not part of the API.
 */
@NullMarked
package io.membership.spring.internal.jdbc;

import org.jspecify.annotations.NullMarked;
