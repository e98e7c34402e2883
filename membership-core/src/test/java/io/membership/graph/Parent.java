package io.membership.graph;

/** A fixture of {@code ClassGraphTests}. */
record Parent(Child child) {

}
