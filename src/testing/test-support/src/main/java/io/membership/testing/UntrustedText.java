package io.membership.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

/**
 * Finds places in the sources where text of other members reaches a log line or an
 * exception without being escaped. Follows the text through concatenations, calls of the
 * JDK and local variables, but not through parameters.
 */
public final class UntrustedText {

	private static final String SAFE_TEXT_CLASS = "io.membership.internal.spi.SafeText";

	/** Methods of untrusted types that escape the text themselves. */
	private static final Set<String> SELF_ESCAPING_METHODS = Set.of("describe");

	private static final Set<Tree.Kind> TEXTLESS_EXPRESSIONS = Set.of(Tree.Kind.LAMBDA_EXPRESSION, Tree.Kind.EQUAL_TO,
			Tree.Kind.NOT_EQUAL_TO);

	private final Predicate<String> untrustedTypes;

	private final Trees trees;

	private final Types types;

	private final TypeMirror throwableType;

	private final Set<String> unescapedUses = new TreeSet<>();

	private UntrustedText(Predicate<String> untrustedTypes, JavacTask task) {
		this.untrustedTypes = untrustedTypes;
		this.trees = Trees.instance(task);
		this.types = task.getTypes();
		this.throwableType = task.getElements().getTypeElement("java.lang.Throwable").asType();
	}

	/**
	 * Searches sources, which are compiled with the class path of the test.
	 * @param folder the folder with the sources
	 * @param carriers tells by its qualified name whether the texts of a type come from
	 * other members
	 * @return each place as {@code File.java:line: expression}
	 */
	public static Set<String> findUnescapedUses(Path folder, Predicate<String> carriers) {
		JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
		try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
				Stream<Path> sources = Files.walk(folder)) {
			List<File> java = sources.filter((path) -> path.toString().endsWith(".java")).map(Path::toFile).toList();
			JavacTask task = (JavacTask) compiler.getTask(null, files, (problem) -> {
			}, List.of("-proc:none", "-classpath", System.getProperty("java.class.path")), null,
					files.getJavaFileObjectsFromFiles(java));
			Iterable<? extends CompilationUnitTree> units = task.parse();
			task.analyze();
			UntrustedText search = new UntrustedText(carriers, task);
			units.forEach((unit) -> search.new SinkScanner().scan(unit, null));
			return search.unescapedUses;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private boolean isUntrusted(TreePath path, int depth) {
		Tree tree = path.getLeaf();
		if (depth > 20 || TEXTLESS_EXPRESSIONS.contains(tree.getKind())) {
			return false;
		}
		Element element = this.trees.getElement(path);
		if (tree instanceof MethodInvocationTree call) {
			return isText(this.trees.getTypeMirror(path)) && isUntrustedCall(path, call, element, depth);
		}
		if (tree instanceof MemberSelectTree && element != null && element.getKind() == ElementKind.FIELD) {
			return isText(element.asType()) && this.untrustedTypes.test(declaringTypeName(element));
		}
		if (tree instanceof IdentifierTree) {
			return element != null && element.getKind() == ElementKind.LOCAL_VARIABLE
					&& isUntrustedVariable(this.trees.getPath(element), depth);
		}
		return hasUntrustedChild(path, depth);
	}

	private boolean isUntrustedCall(TreePath path, MethodInvocationTree call, Element method, int depth) {
		String owner = (method != null) ? declaringTypeName(method) : "";
		if (owner.equals(SAFE_TEXT_CLASS)
				|| (method != null && SELF_ESCAPING_METHODS.contains(method.getSimpleName().toString()))) {
			return false;
		}
		if (this.untrustedTypes.test(owner)) {
			return true;
		}
		// the methods of the project itself are checked where they log
		return !owner.startsWith("io.membership") && (hasUntrustedExpression(path, call.getArguments(), depth)
				|| (call.getMethodSelect() instanceof MemberSelectTree select
						&& isUntrusted(new TreePath(path, select.getExpression()), depth + 1)));
	}

	private boolean isUntrustedVariable(TreePath variable, int depth) {
		return variable != null && variable.getLeaf() instanceof VariableTree declared
				&& declared.getInitializer() != null && isText(this.trees.getTypeMirror(variable))
				&& isUntrusted(new TreePath(variable, declared.getInitializer()), depth + 1);
	}

	private boolean hasUntrustedExpression(TreePath path, List<? extends ExpressionTree> expressions, int depth) {
		return expressions.stream().anyMatch((part) -> isUntrusted(new TreePath(path, part), depth + 1));
	}

	/** Looks at the parts of a concatenation, a condition or parentheses. */
	private boolean hasUntrustedChild(TreePath path, int depth) {
		boolean[] found = new boolean[1];
		new TreePathScanner<Void, Void>() {

			@Override
			public Void scan(Tree part, Void nothing) {
				if (part != null && part != path.getLeaf()) {
					found[0] |= isUntrusted(new TreePath(path, part), depth + 1);
				}
				return null;
			}

			private void scanChildren() {
				path.getLeaf().accept(this, null);
			}

		}.scanChildren();
		return found[0];
	}

	private static String declaringTypeName(Element element) {
		return (element.getEnclosingElement() instanceof TypeElement type) ? type.getQualifiedName().toString() : "";
	}

	/** Whether a value may hold text: numbers, booleans and enums do not. */
	private boolean isText(TypeMirror type) {
		return type != null && type.getKind() == TypeKind.DECLARED && (type.toString().contains("java.lang.String")
				|| type.toString().contains("java.lang.Object") || type.toString().contains("CharSequence"));
	}

	/** Visits log lines and exceptions. */
	private final class SinkScanner extends TreePathScanner<Void, Void> {

		@Override
		public Void visitMethodInvocation(MethodInvocationTree call, Void nothing) {
			Element method = UntrustedText.this.trees.getElement(getCurrentPath());
			if (method != null && declaringTypeName(method).startsWith("org.slf4j.")) {
				checkArguments(call.getArguments());
			}
			return super.visitMethodInvocation(call, null);
		}

		@Override
		public Void visitNewClass(NewClassTree created, Void nothing) {
			TypeMirror type = UntrustedText.this.trees.getTypeMirror(getCurrentPath());
			if (type != null && UntrustedText.this.types.isSubtype(type, UntrustedText.this.throwableType)) {
				checkArguments(created.getArguments());
			}
			return super.visitNewClass(created, null);
		}

		private void checkArguments(List<? extends ExpressionTree> arguments) {
			for (ExpressionTree argument : arguments) {
				if (isUntrusted(new TreePath(getCurrentPath(), argument), 0)) {
					CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
					long at = UntrustedText.this.trees.getSourcePositions().getStartPosition(unit, argument);
					UntrustedText.this.unescapedUses.add(Path.of(unit.getSourceFile().getName()).getFileName() + ":"
							+ unit.getLineMap().getLineNumber(at) + ": " + argument);
				}
			}
		}

	}

}
