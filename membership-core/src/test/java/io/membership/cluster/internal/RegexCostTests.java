package io.membership.cluster.internal;

import java.util.List;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Which expressions are compiled at all. */
class RegexCostTests {

	@ParameterizedTest
	@ValueSource(strings = { "", "web", "^(db|web)-[0-9]{1,3}$", "[]a{9}]{3}", "[[:alpha:]{]{2,}",
			"\\d{4}-\\d{2}-\\d{2}", "\\p{Greek}{2}\\x{10FFFF}", "((((a))))*", "a{", "a{x}", "(?i)role=.*", "(",
			"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}", "[" })
	void ordinaryExpressionsAreCheap(String expression) {
		assertThat(RegexCost.isCheap(expression)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "(a{1000}){1000}", "((a{100}){100}){100}", "((a{10}){10}){10}(b{10}){90}", "[a-z]{1000}",
			"(?:(?:x{30}){30}){30}", "(a?){500}(a?){500}", "([)]{99}){99}", "(\\){99}){99}" })
	void nestedRepetitionsAreExpensive(String expression) {
		assertThat(RegexCost.isCheap(expression)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(ints = { 300, 100_000 })
	void deepNestingIsExpensive(int depth) {
		assertThat(RegexCost.isCheap("(".repeat(depth) + ")".repeat(depth))).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "\u1c80", "\\x{1c88}", "[\\x{80}-\\x{ffff}]", "[a-\ud83d\ude00]" })
	void charactersThatTheCompilerWouldFoldForeverAreRefusedOnlyIfCaseIsIgnored(String atom) {
		assertThat(RegexCost.isCheap(atom)).isTrue();
		assertThat(RegexCost.isCheap("(?i)" + atom)).isFalse();
		assertThat(RegexCost.isCheap("(?si:\n" + atom + ")")).isFalse();
	}

	/** Quotes, flags and ranges must not hide a repetition. */
	@ParameterizedTest
	@ValueSource(strings = { "\\Q[\\E(a{99}){99}]", "a{99}(?i){99}", "a{99}\\Q\\E{99}", "a{99}?(?s-i){99}",
			"(a{99}\\Q(\\E){99}", "[!-[:alpha:](a{99}){99}]", "[^\\]](a{99}){99}]", "\\pL{99}(?i){99}" })
	void disguisedRepetitionsAreExpensive(String expression) {
		assertThat(Pattern.compile(expression).programSize()).isGreaterThan(9000);
		assertThat(RegexCost.isCheap(expression)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "\\d", "\\x{1000}", "\\p{Greek}", "[]{999}]", "[^]{999}]", "[\\]{999}]",
			"[[:alpha:]{999}]", "[-[:alpha:]]", "\\Q(\\E", "(?i)a" })
	void aCharacterOrAClassMayBeRepeatedFiveHundredTimes(String atom) {
		assertThat(RegexCost.isCheap(atom + "{500}")).isTrue();
		assertThat(RegexCost.isCheap(atom + "{1,501}")).isFalse();
	}

	@Property(tries = 20_000)
	@Tag("ci")
	void aCheapExpressionCompilesToASmallProgram(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		List<String> tokens = List.of("a", "a{99}", "{99}", "){99}", "(", ")", "[", "]", "[^", "-", "[:alpha:]", "\\",
				"\\Q", "\\E", "(?i)", "(?:", "?", "*", "|", "\\pL", "\\x{41}", "{");
		String expression = String.join("", draw.list(10, () -> draw.oneOf(tokens)));
		if (RegexCost.isCheap(expression)) {
			assertThat(programSize(expression)).as(expression).isLessThan(3 * RegexCost.MAX_COST);
		}
	}

	private static int programSize(String expression) {
		try {
			return Pattern.compile(expression).programSize();
		}
		catch (PatternSyntaxException ex) {
			return 0;
		}
	}

}
