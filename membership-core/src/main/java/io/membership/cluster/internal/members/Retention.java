package io.membership.cluster.internal.members;

import java.time.Duration;

import io.membership.MemberStatus;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.ReconnectTimeoutOverride;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.SettingRules;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides how long this member remembers a failed or left member. */
public final class Retention {

	private static final Logger logger = LoggerFactory.getLogger(Retention.class);

	private final ClusterConfig config;

	public Retention(ClusterConfig config) {
		this.config = config;
	}

	/** Returns how long a member is remembered after it is gone. */
	Duration timeout(MemberEntry entry) {
		if (entry.state() != MemberStatus.FAILED) {
			return this.config.members().tombstoneTimeout();
		}
		Duration usual = this.config.members().reconnectTimeout();
		try {
			ReconnectTimeoutOverride override = this.config.members().reconnectTimeoutOverride();
			Duration timeout = override.timeout(entry.withReapTimeout(usual).toMember(), usual);
			return (timeout.compareTo(SettingRules.MAX_DURATION) < 0) ? timeout : SettingRules.MAX_DURATION;
		}
		catch (Throwable ex) {
			logger.error("The override of the reconnect timeout threw an exception", SafeText.printable(ex));
			return usual;
		}
	}

	/** Returns the entry with the time at which it will be forgotten, if it is gone. */
	MemberEntry withReapTime(MemberEntry entry) {
		return entry.isPresent() ? entry : entry.withReapTimeout(timeout(entry));
	}

}
