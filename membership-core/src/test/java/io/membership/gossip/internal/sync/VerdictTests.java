package io.membership.gossip.internal.sync;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.gossip.internal.sync.Verdict.Fact;
import io.membership.gossip.internal.sync.Verdict.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what each combination of evidence proves, in each phase of the search. */
class VerdictTests {

	/** The columns are the facts, and the verdict in each {@link Phase}. */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			# An established member admits this one
			ADMITTED ADMITTED_BY_OWN_APPLICATION | FOUND FOUND FOUND FOUND
			ADMITTED ADMITTED_BY_OWN_APPLICATION OWN_APPLICATION_REFUSES | FOUND FOUND FOUND FOUND
			ADMITTED ADMITTED_BY_OWN_APPLICATION SOURCE_FAILED SILENT_SEED | FOUND FOUND FOUND FOUND
			ADMITTED | FETCHING FOUND FOUND FOUND
			ADMITTED OTHER_APPLICATION_REFUSES MEMBER_WITHOUT_STATE | FETCHING FOUND FOUND FOUND
			ADMITTED OWN_APPLICATION_REFUSES SEED_ACCEPTS | SEARCHING SEARCHING REFUSED REFUSED
			ADMITTED SILENT_CONNECTION SILENT_SEED | FETCHING FETCHING FETCHING FOUND
			MERGING | FETCHING FETCHING FETCHING NOT_MERGED
			# A delegate waits for the other running members
			ADMITTED MERGES_STATE | FETCHING FOUND FOUND FOUND
			ADMITTED MERGES_STATE STATE_OUTSTANDING | FETCHING FETCHING FOUND FOUND
			ADMITTED MERGES_STATE STATE_OUTSTANDING MEMBER_WITHOUT_STATE | FETCHING FETCHING FETCHING NO_STATE
			ADMITTED MERGES_STATE STATE_OUTSTANDING MEMBER_WITHOUT_STATE STATE_MERGED | FETCHING FETCHING FOUND FOUND
			# Its own application refuses it
			OWN_APPLICATION_REFUSES SEED_ACCEPTS | SEARCHING SEARCHING REFUSED REFUSED
			OWN_APPLICATION_REFUSES SOURCE_FAILED SILENT_CONNECTION | SEARCHING SEARCHING REFUSED REFUSED
			OWN_APPLICATION_REFUSES MEMBER_WITHOUT_STATE | SEARCHING SEARCHING FETCHING REFUSED
			# Another application refuses it
			OTHER_APPLICATION_REFUSES | SEARCHING SEARCHING REFUSED REFUSED
			OTHER_APPLICATION_REFUSES SILENT_CONNECTION | SEARCHING SEARCHING SEARCHING REFUSED
			OTHER_APPLICATION_REFUSES SEED_ACCEPTS | SEARCHING SEARCHING FIRST FIRST
			# An answer is missing
			MEMBER_WITHOUT_STATE SEED_ACCEPTS | SEARCHING SEARCHING FETCHING NO_STATE
			SOURCE_FAILED | SEARCHING SEARCHING SEARCHING NO_SEEDS
			SOURCE_FAILED SOURCE_ANSWERED | SEARCHING SEARCHING SEARCHING FIRST
			SILENT_CONNECTION SOURCE_ANSWERED | SEARCHING SEARCHING SEARCHING FIRST
			UNCHECKED_ADDRESS SOURCE_ANSWERED | SEARCHING SEARCHING SEARCHING FIRST
			# The member has started without a network
			NO_NETWORK | SEARCHING SEARCHING SEARCHING NO_NETWORK
			NO_NETWORK SOURCE_ANSWERED SEED_ACCEPTS | SEARCHING SEARCHING SEARCHING NO_NETWORK
			NO_NETWORK MEMBER_WITHOUT_STATE | SEARCHING SEARCHING FETCHING NO_NETWORK
			NO_NETWORK ADMITTED ADMITTED_BY_OWN_APPLICATION | FOUND FOUND FOUND FOUND
			# An earlier instance has its name
			NAMESAKE SOURCE_ANSWERED SEED_ACCEPTS | SEARCHING SEARCHING SEARCHING SEARCHING
			NAMESAKE ADMITTED ADMITTED_BY_OWN_APPLICATION | SEARCHING SEARCHING SEARCHING SEARCHING
			# Nobody is there
			SOURCE_ANSWERED | SEARCHING SEARCHING FIRST FIRST
			SOURCE_ANSWERED SEED_ACCEPTS MERGES_STATE | SEARCHING SEARCHING FIRST FIRST
			""")
	void theEvidenceDecides(String facts, String verdicts) {
		Set<Fact> shown = EnumSet.copyOf(Stream.of(facts.split(" ")).map(Fact::valueOf).toList());
		assertThat(Stream.of(Phase.values()).map((phase) -> Verdict.of(shown, phase).name()))
			.containsExactly(verdicts.split(" "));
	}

	@Test
	void everySearchWithoutANamesakeEndsWithTheMinute() {
		assertThat(allCombinations().filter((facts) -> !facts.contains(Fact.NAMESAKE))
			.map((facts) -> Verdict.of(facts, Phase.TIMEOUT))
			.distinct()).doesNotContain(Verdict.SEARCHING, Verdict.FETCHING);
	}

	@Test
	void nothingButAnAdmissionEndsTheGrace() {
		assertThat(allCombinations()
			.flatMap((facts) -> Stream.of(Verdict.of(facts, Phase.FIRST_ATTEMPT), Verdict.of(facts, Phase.GRACE)))
			.distinct()).containsOnly(Verdict.SEARCHING, Verdict.FETCHING, Verdict.FOUND);
	}

	private static Stream<Set<Fact>> allCombinations() {
		return IntStream.range(0, 1 << Fact.values().length).mapToObj((bits) -> {
			Set<Fact> facts = EnumSet.allOf(Fact.class);
			facts.removeIf((fact) -> (bits & (1 << fact.ordinal())) == 0);
			return facts;
		});
	}

}
