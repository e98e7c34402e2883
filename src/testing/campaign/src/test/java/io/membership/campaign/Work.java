package io.membership.campaign;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;

/** What the applications do meanwhile. */
final class Work {

	private static final QueryListener UNHEARD = new QueryListener() {
	};

	private final Swarm swarm;

	private final RandomGenerator random;

	private int count;

	Work(Swarm swarm, RandomGenerator random) {
		this.swarm = swarm;
		this.random = random;
	}

	/** Maybe lets one member do something. */
	void step() {
		int kind = this.random.nextInt(16);
		if (kind > 6 || this.swarm.up().isEmpty()) {
			return;
		}
		Node node = this.swarm.any(this.random);
		Life life = node.life();
		String text = Integer.toString(++this.count);
		switch (kind) {
			case 0 -> life.cluster.publish("e", text.getBytes(StandardCharsets.UTF_8), false);
			case 1 -> node.tag("t" + this.random.nextInt(3), text);
			case 2 -> life.say("w" + text);
			case 3 -> life.cluster.query(QueryRequest.of("q", text.getBytes(StandardCharsets.UTF_8))
				.withAck(this.random.nextBoolean())
				.withRelayFactor(this.random.nextInt(3)), UNHEARD);
			case 4 -> life.send("m" + text + "x".repeat((this.random.nextInt(10) == 0) ? 5000 : 0));
			default -> changeServices(life.services.local());
		}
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
