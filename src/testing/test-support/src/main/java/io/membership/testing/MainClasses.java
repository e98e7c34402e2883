package io.membership.testing;

import java.nio.file.Path;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.resolvers.SelectedClassResolverFromClasspath;

/** Imports the main classes of the module whose folder is the working directory. */
public final class MainClasses {

	private MainClasses() {
	}

	/**
	 * Imports a package and its subpackages. Types of the JDK and of libraries are known
	 * only by name, because importing them takes seconds. A rule therefore cannot see
	 * their supertypes or annotations.
	 * @param root the name of the package
	 * @return the classes
	 */
	public static JavaClasses in(String root) {
		return ArchConfiguration.withThreadLocalScope((configuration) -> {
			configuration.setClassResolver(SelectedClassResolverFromClasspath.class);
			configuration.setClassResolverArguments("io.membership");
			return new ClassFileImporter().importPath(Path.of("target/classes", root.replace('.', '/')));
		});
	}

}
