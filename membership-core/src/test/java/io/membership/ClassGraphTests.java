package io.membership;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Checks the graph against three fixture classes, two of which form a cycle. */
class ClassGraphTests {

	private static final String PARENT = "io.membership.graph.Parent";

	private static final String CHILD = "io.membership.graph.Child";

	private static final String CLIENT = "io.membership.graph.Client";

	private static final ClassGraph graph = new ClassGraph(
			new ClassFileImporter().importPath("target/test-classes/io/membership/graph"));

	@Test
	void classesThatReachEachOtherFormACycle() {
		assertThat(graph.circlesIn("io.membership.graph"))
			.anySatisfy((circle) -> assertThat(circle).contains(PARENT, CHILD).doesNotContain(CLIENT));
	}

	@Test
	void aReferenceFromANestedClassCountsForItsEnclosingClass() {
		assertThat(graph.referrersTo(PARENT)).contains(CHILD, CLIENT).doesNotContain(PARENT);
	}

	@Test
	void aMisspelledNameIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> graph.referrersTo("io.membership.graph.Nothing"));
	}

}
