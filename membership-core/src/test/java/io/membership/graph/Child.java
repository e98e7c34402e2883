package io.membership.graph;

/** A fixture of {@code ClassGraphTests}. */
final class Child {

	record Link(Parent parent) {
	}

}
