package io.membership.gossip.internal.diagnosis;

import java.time.Duration;

import io.membership.Keyring;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns operators about two problems that are easy to miss: a key that has encrypted so
 * many messages that it should be replaced, and a transition to encryption that was
 * started but never completed. Confined to the event loop.
 * <p>
 * With random nonces one AES-GCM key is safe for 2^32 messages (NIST SP 800-38D, section
 * 8.3), and all members use the same key. The number of messages encrypted by the whole
 * cluster is estimated from the number encrypted by this member.
 */
public final class EncryptionMonitor {

	/**
	 * Number of messages after which a key should be replaced: half of the safe number.
	 */
	public static final long KEY_USAGE_WARNING_THRESHOLD = 1L << 31;

	private static final Logger logger = LoggerFactory.getLogger(EncryptionMonitor.class);

	private static final long CHECK_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

	private static final int CHECKS_PER_REMINDER = 60;

	private final NodeContext context;

	private final MemberTable table;

	private final long keyUsageWarningThreshold;

	private int checkCount;

	private boolean keyUsageWarningLogged;

	public EncryptionMonitor(NodeContext context, MemberTable table, long keyUsageWarningThreshold) {
		this.context = context;
		this.table = table;
		this.keyUsageWarningThreshold = keyUsageWarningThreshold;
	}

	public void start() {
		this.context.pauseDetector().schedule(CHECK_INTERVAL_NANOS, this::warnOfKeyOveruseOrPlaintext);
	}

	private void warnOfKeyOveruseOrPlaintext() {
		this.context.pauseDetector().schedule(CHECK_INTERVAL_NANOS, this::warnOfKeyOveruseOrPlaintext);
		this.checkCount++;
		MemberlistConfig config = this.context.config();
		Keyring keyring = config.encryption().keyring();
		boolean remind = this.checkCount % CHECKS_PER_REMINDER == 0;
		long estimate = keyring.encryptions() * this.table.clusterSize();
		if (estimate >= this.keyUsageWarningThreshold && (remind || !this.keyUsageWarningLogged)) {
			this.keyUsageWarningLogged = true;
			logger.warn("The primary encryption key is approaching its usage limit; rotate it (about {} messages)",
					estimate);
		}
		if (remind && config.encryption().isTransitional()) {
			logger.warn(
					"Plaintext is still allowed although there is a key; end the transition to encryption "
							+ "(verify-incoming: {}, verify-outgoing: {})",
					config.encryption().verifyIncoming(), config.encryption().verifyOutgoing());
		}
	}

}
