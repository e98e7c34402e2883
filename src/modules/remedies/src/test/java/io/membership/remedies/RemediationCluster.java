package io.membership.remedies;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

import io.membership.ClusterMember;
import io.membership.cluster.ClusterConfig;
import io.membership.coordination.Coordination;
import io.membership.coordination.QuorumConfig;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

/** A simulated cluster whose members remediate each other, with a record of all steps. */
final class RemediationCluster {

	static final Duration MINUTE = Duration.ofMinutes(1);

	final SimulatedCluster world;

	/** Steps that were taken: {@code STEP REMEDY MEMBER}. */
	final List<String> steps = new ArrayList<>();

	/** The members that have taken them. */
	final List<SimulatedMember> actors = new ArrayList<>();

	final List<RemedyEvent> events = new ArrayList<>();

	/** Members whose services are all critical. */
	final Set<String> critical = new TreeSet<>();

	private final RemedyConfig config;

	private final List<String> names;

	private final Map<SimulatedMember, Remedies> all = new HashMap<>();

	/** What a step does and returns. */
	BiFunction<RemedyStep, SimulatedMember, CompletionStage<?>> effect = (step, member) -> {
		if (step == RemedyStep.RECOVER && !member.isRunning()) {
			restart(member);
		}
		return CompletableFuture.completedFuture(null);
	};

	RemediationCluster(int members, long seed, RemedyConfig config, String... remedies) {
		this(members, seed, config, (settings) -> settings, remedies);
	}

	RemediationCluster(int members, long seed, RemedyConfig config, UnaryOperator<ClusterConfig> settings,
			String... remedies) {
		this.config = config;
		this.names = List.of(remedies);
		this.world = SimulatedCluster.of(members).seed(seed).settings(settings).start();
		this.world.members().forEach(this::begin);
		// until all trust themselves and may take several steps
		this.world.advance(MINUTE.multipliedBy(16));
	}

	void restart(SimulatedMember member) {
		member.restart();
		begin(member);
	}

	private void begin(SimulatedMember member) {
		Coordination coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT);
		coordination.start();
		Remedies remedies = Remedies.of(member.cluster(), coordination.quorum(), this.config,
				this.names.stream().map((name) -> new Recorded(name, member)).toList(), () -> this.critical);
		remedies.subscribePaused(this.events::add).resume();
		remedies.start();
		this.all.put(member, remedies);
	}

	Remedies of(SimulatedMember member) {
		return this.all.get(member);
	}

	/** The member that acts, as all see it. */
	SimulatedMember actor() {
		List<String> names = this.world.members()
			.stream()
			.filter(SimulatedMember::isRunning)
			.map((member) -> of(member).status().actor())
			.distinct()
			.toList();
		if (names.size() != 1) {
			throw new AssertionError("Several members act: " + names);
		}
		return this.world.member(names.get(0));
	}

	List<RemedyEvent> events(Kind kind) {
		return this.events.stream().filter((event) -> event.kind() == kind).toList();
	}

	/** Writes down what it is asked for. */
	private final class Recorded implements Remedy {

		private final String name;

		private final SimulatedMember actor;

		private Recorded(String name, SimulatedMember actor) {
			this.name = name;
			this.actor = actor;
		}

		@Override
		public String name() {
			return this.name;
		}

		@Override
		public Set<RemedyStep> steps() {
			return this.name.equals("restart") ? Set.of(RemedyStep.RECOVER)
					: EnumSet.complementOf(EnumSet.of(RemedyStep.RECOVER));
		}

		@Override
		public CompletionStage<?> isolate(ClusterMember member) {
			return take(RemedyStep.ISOLATE, member);
		}

		@Override
		public CompletionStage<?> recover(ClusterMember member) {
			return take(RemedyStep.RECOVER, member);
		}

		@Override
		public CompletionStage<?> undo(ClusterMember member) {
			return take(RemedyStep.UNDO, member);
		}

		@Override
		public void appliedLocally(boolean remediated) {
			RemediationCluster.this.steps
				.add(this.name + (remediated ? " applied to " : " removed from ") + this.actor.name());
		}

		private CompletionStage<?> take(RemedyStep step, ClusterMember member) {
			RemediationCluster.this.steps.add(step.text() + " " + this.name + " " + member.name());
			RemediationCluster.this.actors.add(this.actor);
			return RemediationCluster.this.effect.apply(step, RemediationCluster.this.world.member(member.name()));
		}

	}

}
