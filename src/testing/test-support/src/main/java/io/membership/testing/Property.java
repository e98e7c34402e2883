package io.membership.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that must pass for any input. Its only parameter is a {@code byte[]}, or a
 * {@code FuzzedDataProvider}, from which a {@link Draw} takes values.
 * <p>
 * The normal build runs the method with the kept inputs, with inputs of other sources
 * such as {@code @MethodSource}, which stands before this annotation, and with
 * {@link #tries()} generated ones, the same in every build; {@code
 * -Dproperty.tries=1000000} asks for more. With Maven's goal {@code exec:exec@fuzz},
 * Jazzer looks for inputs instead, guided by the coverage, until it finds one that fails.
 * A failed input is stored; moved to
 * {@code src/test/resources/<package>/<class>Inputs/<method>} it is kept.
 * <p>
 * All inputs share one instance of the test class.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(GeneratedInputs.class)
@FuzzTest
public @interface Property {

	/**
	 * Returns how many inputs the normal build generates. A test with a {@code byte[]}
	 * and inputs of other sources gets a fiftieth as many variations of each of those.
	 */
	int tries() default 1000;

}
