package io.membership.bus.internal.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import io.membership.testing.agents.SimulatedAgents;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Interleaves loads, transactions and faults at random, and then compares every cache
 * with the database. The seed determines the order.
 */
class CacheFaultTests {

	@Test
	@Verifies("caches-agree")
	void everyCacheAgreesWithTheDatabaseAfterConcurrentWritesRestartsAndPartitions() {
		play(1);
	}

	@Test
	@Tag("slow")
	void everyCacheAgreesWithTheDatabaseForManySeeds() {
		IntStream.range(2, 32).forEach(CacheFaultTests::play);
		IntStream.range(2, 8).forEach(CacheFaultTests::playAmongAgents);
	}

	@Test
	@Tag("ci")
	@Verifies("serf-between-applications")
	void everyCacheAgreesWithTheDatabaseAmongSerfAgents() {
		playAmongAgents(1);
	}

	private static void playAmongAgents(long seed) {
		SimulatedCluster world = SimulatedCluster.of(0).seed(seed).start();
		SimulatedMember agent = SimulatedAgents.form(world, 20).get(0);
		List<SimulatedMember> members = List.of(world.start("one"), world.start("other"));
		try (Shops shops = new Shops(world)) {
			Scenario scenario = new Scenario(shops, members, agent, new Random(seed));
			members.forEach((member) -> world.await(member.join(agent)));
			scenario.play();
		}
	}

	private static void play(long seed) {
		try (Shops shops = new Shops(4, seed)) {
			new Scenario(shops, shops.world.members(), null, new Random(seed)).play();
		}
	}

	private static final class Scenario {

		private static final int LONGEST_PAUSE = 30;

		private final Shops shops;

		private final SimulatedCluster world;

		private final Random random;

		private final List<Shops.Shop> running = new ArrayList<>();

		/** The rows that a suspended transaction has locked. */
		private final Set<Integer> locked = new HashSet<>();

		/** The agent through which restarted members join, if the cluster has agents. */
		private final @Nullable SimulatedMember agent;

		private Scenario(Shops shops, List<SimulatedMember> members, @Nullable SimulatedMember agent, Random random) {
			this.agent = agent;
			this.shops = shops;
			this.world = shops.world;
			this.random = random;
			members.forEach((member) -> this.running.add(shops.start(member)));
		}

		private void play() {
			for (int round = 0; round < 12; round++) {
				int index = this.random.nextInt(this.running.size());
				SimulatedMember victim = this.running.get(index).member();
				switch (round % 6) {
					case 0 -> this.world.partition(victim);
					case 1 -> victim.pause(Duration.ofSeconds(1 + this.random.nextInt(LONGEST_PAUSE)));
					case 2 -> this.world.loss(0.3);
					case 3, 4 -> restart(index, round % 6 == 3);
					default -> this.world.note("no fault");
				}
				for (int i = 0; i < 25; i++) {
					act(0);
					this.world.advance(Duration.ofMillis(this.random.nextInt((round < 6) ? 2_000 : 20)));
				}
				this.world.heal();
				this.world.advance(Duration.ofSeconds((round % 6 == 1) ? LONGEST_PAUSE : 0));
				this.world.awaitAgreement(Duration.ofMinutes(3));
				this.world.advance(Duration.ofSeconds(5));
				compare(round);
			}
		}

		private void restart(int index, boolean sameName) {
			SimulatedMember victim = this.running.get(index).member();
			this.running.get(index).raise(this.random.nextInt(Prices.ITEMS));
			victim.crash();
			Shops.Shop shop = this.shops
				.start(sameName ? victim.start() : this.world.start("new-" + this.world.members().size()));
			shop.price(0);
			shop.member()
				.join((this.agent != null) ? this.agent : this.running.get((index + 1) % this.running.size()).member());
			this.running.set(index, shop);
		}

		private void act(int depth) {
			Prices prices = this.running.get(this.random.nextInt(this.running.size())).prices();
			Prices.Key key = Prices.key(this.random.nextInt(Prices.ITEMS));
			Runnable others = () -> this.shops.concurrently(() -> {
				for (int i = 0; depth < 2 && i < 2; i++) {
					act(depth + 1);
					this.world.advance(Duration.ofMillis(this.random.nextInt(10)));
				}
			});
			int action = this.random.nextInt(8);
			if (action > 1 || !this.locked.add(key.item())) {
				prices.get(key, others);
				return;
			}
			this.shops.inTransaction(this.random.nextInt(4) > 0, () -> {
				if (action == 0) {
					prices.raise(key);
					prices.get(key, Shops.NOTHING);
				}
				else {
					prices.raiseAndPut(key, others);
				}
				others.run();
			});
			this.locked.remove(key.item());
		}

		private void compare(int round) {
			for (Shops.Shop shop : this.running) {
				for (int item = 0; item < Prices.ITEMS; item++) {
					assertThat(shop.price(item))
						.as("seed %d, round %d, item %d on %s", this.world.seed(), round, item, shop.member())
						.isEqualTo(shop.prices().stored(Prices.key(item)));
				}
			}
		}

	}

}
