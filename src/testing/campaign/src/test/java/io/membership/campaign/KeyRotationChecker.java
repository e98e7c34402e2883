package io.membership.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;

import io.membership.Keyring;
import org.jspecify.annotations.Nullable;

/**
 * The keys of an encrypted cluster, as its operator knows them. No rotation may complete
 * without a member that can return. After the heal a rotation must succeed, and leave all
 * members with the new key only.
 */
final class KeyRotationChecker implements Checker {

	private final CampaignCluster cluster;

	private final RandomGenerator random;

	/** Keys that members may have: the latest one is the last. */
	private List<String> keys = List.of();

	/** The process through which a rotation runs. */
	private @Nullable MemberRun rotating;

	/** Processes that the rotating member did not know when it completed. */
	private final List<MemberRun> overlooked = new ArrayList<>();

	private boolean wanted;

	private String problem = "";

	KeyRotationChecker(CampaignCluster cluster, RandomGenerator random) {
		this.cluster = cluster;
		this.random = random;
		if (cluster.scenario.settings().encrypted()) {
			this.keys = List.of(newKey());
		}
	}

	/** The keys of a process that starts. */
	Keyring keyring() {
		return Keyring.ofBase64(this.keys);
	}

	/** Begins to replace the key, unless that is under way through a living process. */
	void rotate(MemberRun through) {
		if (this.keys.isEmpty() || (this.rotating != null && this.cluster.up().contains(this.rotating))) {
			return;
		}
		String key = newKey();
		List<String> both = new ArrayList<>(this.keys);
		both.add(key);
		this.keys = List.copyOf(both);
		this.rotating = through;
		through.cluster.keys().rotate(key, this.cluster.retired()).whenComplete((rotation, failure) -> {
			this.rotating = null;
			boolean complete = failure == null && rotation.complete();
			if (complete) {
				complain(through, key);
			}
			this.problem = complete ? "" : String.valueOf((failure != null) ? failure : rotation.problem());
			if (complete) {
				this.keys = List.of(key);
				this.cluster.up().stream().filter((run) -> !through.expects(run.node)).forEach(this.overlooked::add);
				if (this.wanted) {
					this.cluster.after(Duration.ZERO, this::restartOverlooked);
				}
				this.wanted = false;
			}
			this.cluster.log("operator", complete ? "has rotated the key" : "has not rotated the key: " + this.problem);
		});
	}

	private void complain(MemberRun through, String key) {
		for (MemberRun run : this.cluster.up()) {
			if (!run.keys().contains(key) && through.expects(run.node)) {
				this.cluster.broken(through + " has rotated the key without " + run);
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
		List<MemberRun> up = this.cluster.up();
		List<MemberRun> current = up.stream().filter((run) -> run.keys().containsAll(this.keys)).toList();
		for (MemberRun run : up) {
			if (!current.contains(run) && current.stream().anyMatch((other) -> !other.expects(run.node))) {
				restart(run);
			}
		}
	}

	/** Such a process may have the new key, and still send with the removed one. */
	private void restartOverlooked() {
		for (MemberRun run : this.overlooked) {
			if (this.cluster.up().contains(run) && !this.keys.containsAll(run.keys())) {
				restart(run);
			}
		}
		this.overlooked.clear();
	}

	private void restart(MemberRun run) {
		this.cluster.log("operator", "gives " + run + " the present keys");
		run.node.crash();
		run.node.start();
	}

	private String newKey() {
		byte[] key = new byte[16];
		this.random.nextBytes(key);
		return Base64.getEncoder().encodeToString(key);
	}

	@Override
	public @Nullable String missing() {
		if (this.wanted) {
			rotate(this.cluster.up().get(0));
			return "the key was not rotated: " + this.problem;
		}
		return this.cluster.up()
			.stream()
			.filter((run) -> !run.keys().equals(this.keys))
			.findFirst()
			.map((run) -> run + " has " + run.keys().size() + " keys")
			.orElse(null);
	}

	@Override
	public String toString() {
		return "Keys are rotated";
	}

}
