package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;

import io.membership.Keyring;
import org.jspecify.annotations.Nullable;

/**
 * The keys of an encrypted swarm, as its operator knows them. No rotation may complete
 * without a member that can return. After the heal a rotation must succeed, and leave all
 * members with the new key only.
 */
final class Secrets implements Checker {

	private final Swarm swarm;

	private final RandomGenerator random;

	/** Keys that members may have: the latest one is the last. */
	private List<String> keys = List.of();

	/** The process through which a rotation runs. */
	private @Nullable Life rotating;

	/** Processes that the rotating member did not know when it completed. */
	private final List<Life> overlooked = new ArrayList<>();

	private boolean wanted;

	private String problem = "";

	Secrets(Swarm swarm, RandomGenerator random) {
		this.swarm = swarm;
		this.random = random;
		if (swarm.scenario.settings().encrypted()) {
			this.keys = List.of(newKey());
		}
	}

	/** The keys of a process that starts. */
	Keyring keyring() {
		return Keyring.ofBase64(this.keys);
	}

	/** Begins to replace the key, unless that is under way through a living process. */
	void rotate(Life through) {
		if (this.keys.isEmpty() || (this.rotating != null && this.swarm.up().contains(this.rotating))) {
			return;
		}
		String key = newKey();
		List<String> both = new ArrayList<>(this.keys);
		both.add(key);
		this.keys = List.copyOf(both);
		this.rotating = through;
		through.cluster.keys().rotate(key, this.swarm.retired()).whenComplete((rotation, failure) -> {
			this.rotating = null;
			boolean complete = failure == null && rotation.complete();
			if (complete) {
				complain(through, key);
			}
			this.problem = complete ? "" : String.valueOf((failure != null) ? failure : rotation.problem());
			if (complete) {
				this.keys = List.of(key);
				this.swarm.up().stream().filter((life) -> !through.expects(life.node)).forEach(this.overlooked::add);
				if (this.wanted) {
					this.swarm.after(Duration.ZERO, this::restartOverlooked);
				}
				this.wanted = false;
			}
			this.swarm.log("operator", complete ? "has rotated the key" : "has not rotated the key: " + this.problem);
		});
	}

	private void complain(Life through, String key) {
		for (Life life : this.swarm.up()) {
			if (!life.keys().contains(key) && through.expects(life.node)) {
				this.swarm.broken(through + " has rotated the key without " + life);
			}
		}
	}

	/**
	 * Gives the present keys to members that a rotation could ignore, because others had
	 * forgotten them or thought that they had left. All others must get along without.
	 */
	void repair() {
		this.wanted = !this.keys.isEmpty();
		restartOverlooked();
		List<Life> up = this.swarm.up();
		List<Life> current = up.stream().filter((life) -> life.keys().containsAll(this.keys)).toList();
		for (Life life : up) {
			if (!current.contains(life) && current.stream().anyMatch((other) -> !other.expects(life.node))) {
				restart(life);
			}
		}
	}

	/** Such a process may have the new key, and still send with the removed one. */
	private void restartOverlooked() {
		for (Life life : this.overlooked) {
			if (this.swarm.up().contains(life) && !this.keys.containsAll(life.keys())) {
				restart(life);
			}
		}
		this.overlooked.clear();
	}

	private void restart(Life life) {
		this.swarm.log("operator", "gives " + life + " the present keys");
		life.node.crash();
		life.node.start();
	}

	private String newKey() {
		byte[] key = new byte[16];
		this.random.nextBytes(key);
		return Base64.getEncoder().encodeToString(key);
	}

	@Override
	public @Nullable String missing() {
		if (this.wanted) {
			rotate(this.swarm.up().get(0));
			return "the key was not rotated: " + this.problem;
		}
		return this.swarm.up()
			.stream()
			.filter((life) -> !life.keys().equals(this.keys))
			.findFirst()
			.map((life) -> life + " has " + life.keys().size() + " keys")
			.orElse(null);
	}

	@Override
	public String toString() {
		return "Keys are rotated";
	}

}
