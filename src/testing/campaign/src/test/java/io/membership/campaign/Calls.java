package io.membership.campaign;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import io.membership.cluster.Cluster;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.ReceivedQuery;
import io.membership.simulation.Simulation;

/**
 * Makes calls to one member, and checks their contract: the caller gets the answer to its
 * own request or none, and the handler runs at most once, across all processes. Each
 * request carries a unique number, which determines its answer.
 */
final class Calls {

	static final String NAME = "call";

	private final Simulation simulation;

	private final Consumer<String> violations;

	/** The numbers of the requests whose handler has run. */
	private final BitSet handled = new BitSet();

	private int started;

	private int answered;

	Calls(Simulation simulation, Consumer<String> violations) {
		this.simulation = simulation;
		this.violations = violations;
	}

	/**
	 * Makes a call. Most are small and fast; some need a stream in either direction, and
	 * some take seconds.
	 * @return completes with whether the call was answered
	 */
	CompletableFuture<Boolean> call(Cluster caller, String callee, RandomGenerator random) {
		int number = this.started++;
		int millis = (random.nextInt(200) == 0) ? random.nextInt(15_000) : 0;
		byte[] request = ByteBuffer.allocate(size(random)).putInt(number).putInt(size(random)).putInt(millis).array();
		QueryRequest query = QueryRequest.of(NAME, request)
			.toNodes(List.of(callee))
			.withTimeout(Duration.ofMillis(millis).plusSeconds(5));
		return caller.query(query, new QueryListener() {
		}).result().handle((result, failure) -> {
			if (result == null || result.answers().isEmpty()) {
				return false;
			}
			this.answered++;
			if (!this.handled.get(number)
					|| !Arrays.equals(result.answers().get(0).payload(), answer(callee, request))) {
				this.violations.accept("call " + number + " to " + callee + " has received a wrong answer");
			}
			return true;
		});
	}

	void handle(String callee, ReceivedQuery query) {
		ByteBuffer request = ByteBuffer.wrap(query.payload());
		int number = request.getInt(0);
		if (this.handled.get(number)) {
			this.violations.accept("call " + number + " has run twice on " + callee);
		}
		this.handled.set(number);
		this.simulation.after(Duration.ofMillis(request.getInt(8)),
				() -> query.respond(answer(callee, request.array())));
	}

	int started() {
		return this.started;
	}

	int answered() {
		return this.answered;
	}

	private static int size(RandomGenerator random) {
		return random.nextInt(12, (random.nextInt(20) == 0) ? 2000 : 40);
	}

	private static byte[] answer(String callee, byte[] request) {
		ByteBuffer fields = ByteBuffer.wrap(request);
		return ByteBuffer.allocate(fields.getInt(4)).putInt(~fields.getInt(0)).putInt(callee.hashCode()).array();
	}

}
