package io.membership.spring.internal.context;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.membership.ConfigException;
import io.membership.cluster.Cluster;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.spring.internal.spi.PropertyValues;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.core.env.Environment;

/**
 * Applies properties that change while the member runs: tags and encryption keys. Other
 * changes are logged as requiring a restart.
 */
public final class PropertyRefresher {

	private static final String PROPERTY_PREFIX = "membership.";

	/** Includes the properties that the discovery module refreshes. */
	private static final Pattern REFRESHABLE_PROPERTY_PATTERN = Pattern
		.compile("(tags|encryption\\.keys|services\\.registration\\.(tags|metadata))([.\\[].*)?");

	private static final Logger logger = LoggerFactory.getLogger(PropertyRefresher.class);

	private final Environment environment;

	private final LocalNode node;

	/** The values of all properties, as {@link UnresolvedPlaceholders} returns them. */
	private Map<String, String> lastPropertyValues;

	private final KeyringRefresher keyringRefresher;

	private Map<String, String> configuredTags;

	/** The names of the tags whose update has failed. The next refresh retries them. */
	private final Set<String> tagNamesToRetry = new ConcurrentSkipListSet<>();

	public PropertyRefresher(MembershipProperties applied, Environment environment, LocalNode node) {
		this.keyringRefresher = new KeyringRefresher(node, applied.encryption());
		this.configuredTags = applied.tags();
		this.environment = environment;
		this.node = node;
		this.lastPropertyValues = UnresolvedPlaceholders.requireResolvedValues(environment);
	}

	/**
	 * Applies the properties that have changed. Compares their values, because a change
	 * may be that of a placeholder: with {@code membership.encryption.keys=${GOSSIP_KEY}}
	 * only {@code GOSSIP_KEY} is reported as changed. An invalid property is logged, and
	 * the member keeps its current values.
	 */
	public synchronized void refresh() {
		try {
			Map<String, String> now = UnresolvedPlaceholders.requireResolvedValues(this.environment);
			String later = findChangedNames(this.lastPropertyValues, now).stream()
				.filter((name) -> !REFRESHABLE_PROPERTY_PATTERN.matcher(name).matches())
				.map((name) -> PROPERTY_PREFIX + name)
				.collect(Collectors.joining(", "));
			if (!later.isEmpty()) {
				logger.info("These changed properties take effect after a restart: {}", later);
			}
			if (this.node.memberlist().isRunning()) {
				MembershipProperties bound = PropertyValues.bind(this.environment, "membership",
						MembershipProperties.class);
				this.keyringRefresher.applyKeys(bound.encryption());
				this.node.cluster().ifPresent((cluster) -> applyChangedTags(cluster, bound.tags()));
			}
			this.lastPropertyValues = now;
		}
		catch (ConfigException ex) {
			logger.warn("Changed properties are not applied: membership.{} is invalid: {} {}", ex.setting(),
					ex.problem(), ex.action());
		}
		catch (BindException ex) {
			logger.warn("Changed properties are not applied: {} is invalid", ex.getName());
		}
	}

	/** Changes only the tags that differ: the application may have set others itself. */
	private void applyChangedTags(Cluster cluster, Map<String, String> after) {
		Set<String> names = findChangedNames(this.configuredTags, after);
		names.addAll(this.tagNamesToRetry);
		this.tagNamesToRetry.removeAll(names);
		this.configuredTags = after;
		if (names.isEmpty()) {
			return;
		}
		Map<String, String> tags = new TreeMap<>(after);
		tags.keySet().retainAll(names);
		cluster.updateTags(tags, names).whenComplete((done, failure) -> {
			if (failure != null) {
				this.tagNamesToRetry.addAll(names);
				logger.warn("Could not announce the changed tags; the next refresh will retry: {}",
						failure.getMessage());
			}
			else {
				logger.info("Announced the changed tags {}", names);
			}
		});
	}

	private static Set<String> findChangedNames(Map<String, String> before, Map<String, String> after) {
		Set<String> names = new TreeSet<>(before.keySet());
		names.addAll(after.keySet());
		names.removeIf((name) -> Objects.equals(before.get(name), after.get(name)));
		return names;
	}

}
