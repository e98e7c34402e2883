/**
 * Runs the same caller and callee with this library, Eureka and Consul, and measures how
 * fast calls follow the instances.
 */
@NullMarked
package io.membership.benchmarks.discovery;

import org.jspecify.annotations.NullMarked;
