package io.membership.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;

/**
 * The API of a module: its public types, except those in internal packages.
 */
public final class PublicApi {

	/** In the documentation of the type: that of a member is indented. */
	private static final Pattern SINCE_TAG = Pattern.compile("(?m)^ \\* @since \\d+\\.\\d+\\.\\d+$");

	private final String rootPackage;

	private final JavaClasses classes;

	private PublicApi(String rootPackage) {
		this.rootPackage = rootPackage;
		this.classes = MainClasses.in(rootPackage);
	}

	/**
	 * Reads the API of the module whose folder is the working directory.
	 * @param root the package that contains all packages of the module
	 */
	public static PublicApi of(String root) {
		return new PublicApi(root);
	}

	/**
	 * Returns the names of the top-level types.
	 * @return the names, sorted
	 */
	public List<String> types() {
		return apiTypes().filter((type) -> type.getEnclosingClass().isEmpty())
			.map(JavaClass::getName)
			.sorted()
			.toList();
	}

	/**
	 * Returns the top-level types whose documentation does not name the version that
	 * introduced them. Reads the sources of the module, whose folder is the working
	 * directory.
	 * @return the names, sorted
	 */
	public List<String> typesWithoutSince() {
		return types().stream().filter((type) -> !SINCE_TAG.matcher(readSource(type)).find()).toList();
	}

	private static String readSource(String type) {
		try {
			return Files.readString(Path.of("src/main/java", type.replace('.', '/') + ".java"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns the members of the API whose signature exposes an internal type.
	 * @return each member with each such type, sorted
	 */
	public Set<String> leakedInternalTypes() {
		Set<String> leaks = new TreeSet<>();
		apiTypes().forEach((type) -> type.getMembers()
			.stream()
			.filter((member) -> isPublicApi(type, member))
			.forEach((member) -> member.getAllInvolvedRawTypes()
				.stream()
				.filter((shown) -> !isPublicApi(shown))
				.forEach((shown) -> leaks.add(member.getFullName() + " shows " + shown.getName()))));
		apiTypes().forEach((type) -> Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream())
			.flatMap((parent) -> parent.getAllInvolvedRawTypes().stream())
			.filter((parent) -> !isPublicApi(parent))
			.forEach((parent) -> leaks.add(type.getName() + " extends " + parent.getName())));
		return leaks;
	}

	/**
	 * Reads a list of types, one in each line; lines with {@code #} are comments.
	 * @param resource path of the list on the class path
	 */
	public static List<String> readTypeList(String resource) {
		try (InputStream in = PublicApi.class.getResourceAsStream(resource)) {
			if (in == null) {
				throw new IllegalStateException(resource + " is not on the class path");
			}
			return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
				.filter((line) -> !line.isBlank() && !line.startsWith("#"))
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Stream<JavaClass> apiTypes() {
		return this.classes.stream().filter(this::isPublicApi);
	}

	/**
	 * Returns whether applications may use the type: it and all enclosing types are
	 * public, and none is internal. Types of other modules count as usable unless they
	 * are internal.
	 */
	private boolean isPublicApi(JavaClass type) {
		JavaClass base = type.getBaseComponentType();
		if (!base.getPackageName().startsWith("io.membership")) {
			return true;
		}
		return base.getModifiers().contains(JavaModifier.PUBLIC) && !base.getName().contains(".internal.")
				&& base.getEnclosingClass().map(this::isPublicApi).orElse(true);
	}

	private static boolean isPublicApi(JavaClass type, JavaMember member) {
		Set<JavaModifier> modifiers = member.getModifiers();
		if (modifiers.contains(JavaModifier.SYNTHETIC) || modifiers.contains(JavaModifier.BRIDGE)) {
			return false;
		}
		return modifiers.contains(JavaModifier.PUBLIC) || (modifiers.contains(JavaModifier.PROTECTED)
				&& !type.getModifiers().contains(JavaModifier.FINAL) && !type.isRecord());
	}

	@Override
	public String toString() {
		return "API of " + this.rootPackage;
	}

}
