package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import io.membership.internal.spi.SafeText;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An exception of the application stops no member, even if it cannot be logged. */
class UnprintableExceptionTests {

	private int thrown;

	@ParameterizedTest
	@ValueSource(strings = { "listener", "alive", "broadcasts", "state", "seeds" })
	void anExceptionWhoseMessageThrowsLeavesTheMemberRunning(String source) {
		Delegates delegates = switch (source) {
			case "alive" -> Delegates.none().withAlive((member) -> member.name().equals("seed") ? fail() : null);
			case "broadcasts" -> Delegates.none().withBroadcasts((overhead, limit) -> fail());
			case "state" -> Delegates.none().withUser(new UserDelegate() {
				@Override
				public byte[] localState(boolean join) {
					return fail();
				}
			});
			default -> Delegates.none();
		};
		SimulatedCluster cluster = Memberlists.cluster(1);
		cluster.start("seed");
		Memberlist member = cluster
			.startMemberlist("member", new InetSocketAddress("10.0.0.2", 7946),
					(config) -> config.withSeeds((seeds) -> seeds
						.withProvider(() -> source.equals("seeds") ? fail() : List.of("10.0.0.1:7946"))),
					delegates)
			.memberlist();
		if (source.equals("listener")) {
			member.subscribeToMembers((change, other) -> fail());
		}
		cluster.advance(Duration.ofMinutes(1));
		assertThat(this.thrown).isPositive();
		assertThat(member.isRunning()).isTrue();
	}

	@Test
	void theSubstituteKeepsTheClassNameAndTheStackTrace() {
		Throwable original = new Unprintable();
		Throwable substitute = SafeText.printable(original);
		assertThat(substitute).hasMessageContaining(Unprintable.class.getName());
		assertThat(substitute.getStackTrace()).isEqualTo(original.getStackTrace());
		assertThat(SafeText.printable(new IllegalStateException("wrapper", original))).hasNoCause();
		assertThat(SafeText.printable(substitute)).isSameAs(substitute);
	}

	private <T> T fail() {
		this.thrown++;
		throw new Unprintable();
	}

	@SuppressWarnings("serial")
	private static final class Unprintable extends RuntimeException {

		@Override
		public String getMessage() {
			throw new IllegalStateException("no message");
		}

	}

}
