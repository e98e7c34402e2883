package io.membership.sample.memberlist;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;

/**
 * Runs one member until the process is stopped. It periodically prints the members of the
 * cluster and sends each of them a message by TCP.
 */
public final class MemberlistApplication {

	private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

	private MemberlistApplication() {
	}

	/**
	 * Starts the member.
	 * @param arguments options and members to join, see {@link Options#USAGE}
	 */
	public static void main(String[] arguments) {
		try {
			startMember(Options.parse(arguments));
		}
		catch (IllegalArgumentException ex) {
			System.err.println(ex.getMessage() + System.lineSeparator() + Options.USAGE);
			System.exit(2);
		}
		catch (IOException ex) {
			System.err.println("The member cannot start: " + ex.getMessage());
			System.exit(1);
		}
	}

	private static void startMember(Options options) throws IOException {
		Greeter greeter = new Greeter(System.out);
		Memberlist memberlist = Memberlist.create(options.toMemberlistConfig(), Delegates.none().withUser(greeter));
		// joins the given members in the background, and tries again until it reaches one
		memberlist.start();
		ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
		timer.scheduleAtFixedRate(() -> greeter.greetAll(memberlist), 1, options.greetingInterval().toSeconds(),
				TimeUnit.SECONDS);
		Runtime.getRuntime().addShutdownHook(new Thread(() -> {
			timer.shutdownNow();
			leaveCluster(memberlist);
		}));
	}

	/** Announces that this member is leaving, so others do not consider it failed. */
	private static void leaveCluster(Memberlist memberlist) {
		try (memberlist) {
			memberlist.leave(LEAVE_TIMEOUT).join();
		}
		catch (CompletionException ex) {
			System.err.println("The other members were not notified that this member is leaving: " + ex.getCause());
		}
	}

}
