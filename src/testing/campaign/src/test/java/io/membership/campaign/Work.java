package io.membership.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

import io.membership.campaign.Burst.Load;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;

/** What the applications do meanwhile. */
final class Work {

	private final Swarm swarm;

	private final RandomGenerator random;

	private final List<Burst> bursts = new ArrayList<>();

	private final RandomGenerator calling;

	private int count;

	Work(Swarm swarm, RandomGenerator random) {
		this.swarm = swarm;
		this.random = random;
		this.calling = swarm.simulation.random("calls");
	}

	/** Makes a call, and maybe lets one member do something else. */
	void step() {
		if (!this.swarm.up().isEmpty()) {
			Life caller = this.swarm.any(this.calling).life();
			this.swarm.calls.call(caller.cluster, this.swarm.any(this.calling).name, this.calling);
		}
		int kind = this.random.nextInt(16);
		if (kind > 6 || this.swarm.up().isEmpty()) {
			return;
		}
		Node node = this.swarm.any(this.random);
		Life life = node.life();
		String text = Integer.toString(++this.count);
		switch (kind) {
			case 0 -> send(life, Way.EVENT, Way.MAX_SERF_BYTES);
			case 1 -> node.tag("t" + this.random.nextInt(3), text);
			case 2 -> life.say("w" + text);
			case 3 -> send(life, Way.QUERY, Way.MAX_SERF_BYTES);
			case 4 -> send(life, Way.REMOTE_EVENT, 1 << 16);
			default -> changeServices(life.services.local());
		}
	}

	/** Draws a size from a logarithmic scale. */
	private void send(Life life, Way way, int maxBytes) {
		this.swarm.ledger.send(life, way, (int) Math.pow(maxBytes, this.random.nextDouble()));
	}

	/** Lets two or three members send at the same time, one of them the entire load. */
	void burst(Load load, RandomGenerator from) {
		List<Life> candidates = new ArrayList<>(this.swarm.up());
		int senders = Math.min(candidates.size(), from.nextInt(2, 4));
		for (int i = 0; i < senders; i++) {
			Life sender = candidates.remove(from.nextInt(candidates.size()));
			int messages = (i == 0) ? load.count : Math.max(1, load.count / 10);
			this.swarm.log(sender.node.name, "sends " + messages + " " + load);
			Burst burst = new Burst(this.swarm, sender, load, messages, from.nextLong());
			this.bursts.add(burst);
			burst.proceed();
		}
	}

	boolean hadBurst() {
		return !this.bursts.isEmpty();
	}

	boolean isSending() {
		return this.bursts.stream().anyMatch(Burst::isActive);
	}

	private void changeServices(LocalServices local) {
		List<LocalService> known = local.services();
		int kind = this.random.nextInt(4);
		if (known.isEmpty() || kind < 2) {
			String id = "s" + this.random.nextInt(4);
			String text = "x".repeat((this.random.nextInt(10) == 0) ? 1500 : this.random.nextInt(60));
			local.register(ServiceRegistration
				.of(ServiceDefinition.of(id, this.random.nextInt(1000)).withMetadata(Map.of("text", text))));
			return;
		}
		String id = known.get(this.random.nextInt(known.size())).service().id();
		if (kind == 2) {
			local.deregister(id);
		}
		else {
			local.setHealth(id, HealthStatus.values()[this.random.nextInt(3)]);
		}
	}

}
