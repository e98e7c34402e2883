package io.membership.graph;

/** A fixture of {@code ClassGraphTests}. */
record Client(Parent parent) {

}
