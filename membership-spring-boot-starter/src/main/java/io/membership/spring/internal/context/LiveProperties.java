package io.membership.spring.internal.context;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.membership.ConfigException;
import io.membership.cluster.Cluster;
import io.membership.spring.internal.LocalNode;
import io.membership.spring.internal.properties.MembershipProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Applies properties that change while the member runs: tags and encryption keys. Other
 * changes are logged as requiring a restart.
 */
public final class LiveProperties {

	private static final String PREFIX = "membership.";

	private static final Pattern LIVE = Pattern.compile("(tags|encryption\\.keys)([.\\[].*)?");

	private static final Logger logger = LoggerFactory.getLogger(LiveProperties.class);

	private final Environment environment;

	private final LocalNode node;

	/** The values of all properties, as {@link UnresolvedPlaceholders} returns them. */
	private Map<String, String> values;

	private MembershipProperties applied;

	/**
	 * Creates the properties.
	 * @param applied the properties with which the member started
	 * @param environment holds them, and later the changed ones
	 * @param node the local member
	 */
	public LiveProperties(MembershipProperties applied, Environment environment, LocalNode node) {
		this.applied = applied;
		this.environment = environment;
		this.node = node;
		this.values = UnresolvedPlaceholders.check(environment);
	}

	/**
	 * Applies the properties that have changed. Compares their values, because a change
	 * may be that of a placeholder: with {@code membership.encryption.keys=${GOSSIP_KEY}}
	 * only {@code GOSSIP_KEY} is reported as changed. An invalid property is logged, and
	 * the member keeps what it has.
	 */
	public synchronized void refresh() {
		try {
			Map<String, String> now = UnresolvedPlaceholders.check(this.environment);
			Set<String> changed = differences(this.values, now);
			String later = changed.stream()
				.filter((name) -> !LIVE.matcher(name).matches())
				.map((name) -> PREFIX + name)
				.collect(Collectors.joining(", "));
			if (!later.isEmpty()) {
				logger.info("These changed properties take effect after a restart: {}", later);
			}
			if (changed.stream().anyMatch((name) -> LIVE.matcher(name).matches())) {
				apply(Binder.get(this.environment).bindOrCreate("membership", MembershipProperties.class));
			}
			this.values = now;
		}
		catch (ConfigException ex) {
			logger.warn("Changed properties are not applied: membership.{} is invalid: {} {}", ex.setting(),
					ex.problem(), ex.action());
		}
		catch (BindException ex) {
			logger.warn("Changed properties are not applied: {} is invalid", ex.getName());
		}
	}

	private void apply(MembershipProperties now) {
		MembershipProperties before = this.applied;
		if (this.node.memberlist().isRunning()) {
			new LiveKeys(this.node).change(before.encryption(), now.encryption());
			this.node.cluster().ifPresent((cluster) -> changeTags(cluster, before.tags(), now.tags()));
		}
		this.applied = now;
	}

	/** Changes only the tags that differ: the application may have set others itself. */
	private static void changeTags(Cluster cluster, Map<String, String> before, Map<String, String> after) {
		Set<String> names = differences(before, after);
		if (names.isEmpty()) {
			return;
		}
		Map<String, String> tags = new TreeMap<>(after);
		tags.keySet().retainAll(names);
		cluster.updateTags(tags, names).whenComplete((done, failure) -> {
			if (failure != null) {
				logger.warn("The changed tags are not announced: {}", failure.getMessage());
			}
			else {
				logger.info("Announced the changed tags {}", names);
			}
		});
	}

	private static Set<String> differences(Map<String, String> before, Map<String, String> after) {
		Set<String> names = new TreeSet<>(before.keySet());
		names.addAll(after.keySet());
		names.removeIf((name) -> Objects.equals(before.get(name), after.get(name)));
		return names;
	}

}
