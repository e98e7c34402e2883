package io.membership.gossip.internal.delegate;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.membership.gossip.Member;
import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.RateLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Calls the application's delegates off the event loop. If its state is late or fails,
 * the previous one is the fallback.
 */
public final class ApplicationLayer implements DelegateLayer {

	private static final Logger logger = LoggerFactory.getLogger(ApplicationLayer.class);

	private final NodeContext context;

	private final Mailbox<Notice> mailbox;

	private final BiConsumer<Member, Boolean> extension;

	private final UserStateCalls stateCalls;

	private final RateLimit refusalWarningLimit = new RateLimit(Duration.ofSeconds(30));

	private final RateLimit fallbackWarningLimit = new RateLimit(Duration.ofSeconds(30));

	private byte[] previousState = {};

	/**
	 * Creates the layer.
	 * @param extension receives each change of a member on the event loop, and whether
	 * the member is still known
	 */
	public ApplicationLayer(NodeContext context, Mailbox<Notice> mailbox, BiConsumer<Member, Boolean> extension) {
		this.context = context;
		this.mailbox = mailbox;
		this.extension = extension;
		this.stateCalls = new UserStateCalls(context, context.runtime().blockingExecutor(),
				(state) -> this.previousState = state);
	}

	@Override
	public boolean deliver(Notice notice) {
		return this.mailbox.put(notice);
	}

	@Override
	public void collectState(UserDelegate delegate, boolean join, boolean refusable, Consumer<UserState> consumer) {
		AtomicReference<Cancellable> timer = new AtomicReference<>(Cancellable.NONE);
		Cancellable request = this.stateCalls.request(delegate, join, (state) -> {
			Objects.requireNonNull(timer.get()).cancel();
			consumer.accept(new UserState(Objects.requireNonNullElse(state, this.previousState), state != null));
		});
		long timeout = Math.max(this.context.config().pushPull().userStateTimeout().toNanos(),
				join ? this.context.config().transport().tcpTimeout().toNanos() : 0);
		timer.set(this.context.pauseDetector().schedule(timeout, () -> {
			request.cancel();
			consumer.accept(new UserState(this.previousState, false));
			warnAboutTimeout(refusable);
		}));
	}

	private void warnAboutTimeout(boolean refusable) {
		if ((refusable ? this.refusalWarningLimit : this.fallbackWarningLimit).tryAcquire(this.context.now())) {
			logger.warn("UserDelegate.localState is too slow, so {}", refusable
					? "other members cannot join this one. Make it faster, or raise membership.transport.tcp-timeout on all members"
					: "its previous state is sent. Make it faster, or raise PushPullConfig.userStateTimeout");
		}
	}

	@Override
	public void onFailureConfirmed(Member member) {
		onMemberChanged(member, true);
	}

	@Override
	public Level memberChangeLogLevel() {
		return Level.INFO;
	}

	@Override
	public boolean needsStateToStart() {
		return true;
	}

	@Override
	public void onMemberChanged(Member member, boolean known) {
		this.extension.accept(member, known);
	}

}
