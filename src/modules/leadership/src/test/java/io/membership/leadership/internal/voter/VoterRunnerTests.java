package io.membership.leadership.internal.voter;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import io.membership.ConfigException;
import io.membership.MemberStatus;
import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.ConsensusEngine;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.consensus.ReplicatedMachine;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.session.VoterConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class VoterRunnerTests {

	private final GossipView gossip = new GossipView();

	/** Voters in the log of this voter. */
	private volatile List<String> voters = List.of();

	private volatile boolean reconnected;

	@TempDir
	Path storage;

	private VoterRunner runner;

	@AfterEach
	void stop() {
		this.runner.close();
	}

	@Test
	void aVoterWhoseMemberHasANewNameIsRejected() {
		this.runner = new VoterRunner(new Engine(), null, null, new VoterSettings(3, "127.0.0.1", "", 1, this.storage),
				"c", (tag) -> {
				});
		this.runner.checkMember("c");
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> this.runner.checkMember("d"))
			.withMessageContaining("checkpoint");
	}

	@Test
	void aJoiningVoterHasStartedOnceTheLeaderHasAddedIt() {
		UUID group = UUID.randomUUID();
		this.gossip.put(GossipView.voter("a", 0, group));
		this.gossip.put(GossipView.voter("b", 1, group));
		start();
		await("its start").until(() -> this.runner.voter().isPresent());
		assertThat(file().started()).isFalse();
		this.voters = List.of("a", "b");
		await("its state").until(() -> this.runner.problem().contains("spare"));
		assertThat(this.runner.isSeated()).isFalse();
		this.voters = List.of("a", "b", this.runner.id());
		await("the beginning").until(() -> file().started());
		assertThat(file().group()).isEqualTo(group);
		assertThat(this.runner.isSeated()).isTrue();
		assertThat(this.runner.problem()).contains("knows no leading voter");
	}

	@Test
	void aVoterWhoseGroupCannotStartTakesANewIdentity() {
		this.gossip.put(GossipView.voter("d", 3, null));
		this.gossip.put(GossipView.voter("e", 4, null));
		start();
		await("its agreement").until(() -> file().group() != null);
		String before = this.runner.id();
		this.gossip.put(GossipView.voter("d", 3, null).founding(UUID.randomUUID(), List.of()));
		await("another storage number").until(() -> !this.runner.id().equals(before));
		await("its file").until(() -> file().id().equals(this.runner.id()));
		assertThat(file().group()).isNull();
	}

	@Test
	void aVoterWithoutALeaderLooksForTheOthers() {
		UUID group = UUID.randomUUID();
		this.gossip.put(GossipView.voter("a", 0, group));
		this.gossip.put(GossipView.voter("b", 1, group));
		start();
		await("another attempt").until(() -> this.reconnected);
	}

	private VoterFile file() {
		return VoterFile.open(this.storage, "c");
	}

	private void start() {
		GossipedVoters view = this.gossip.voters();
		Engine engine = new Engine();
		this.runner = new VoterRunner(engine, view, new VoterConnection(engine, Optional::empty),
				new VoterSettings(3, "127.0.0.1", "", 1, this.storage), "c",
				(tag) -> this.gossip.put("c", MemberStatus.ALIVE, tag));
		this.runner.start();
	}

	/** Starts voters that only report. */
	private final class Engine implements ConsensusEngine {

		@Override
		public ConsensusVoter startVoter(VoterStart start, ReplicatedMachine machine) {
			return new ConsensusVoter() {

				@Override
				public Status status() {
					return new Status(true, false, null, 1, 1, VoterRunnerTests.this.voters);
				}

				@Override
				public void change(List<String> changed) {
					throw new UnsupportedOperationException();
				}

				@Override
				public void transfer(String id, Duration timeout) {
					throw new UnsupportedOperationException();
				}

				@Override
				public void reconnect() {
					VoterRunnerTests.this.reconnected = true;
				}

				@Override
				public void close() {
				}

			};
		}

		@Override
		public ConsensusClient connect(VoterGroup group) {
			throw new UnsupportedOperationException();
		}

		@Override
		public void close() {
		}

	}

}
