package io.membership.leadership.history;

import java.io.IOException;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

import io.membership.leadership.Consistency;
import io.membership.leadership.Leadership;
import io.membership.leadership.VotersUnavailableException;
import io.membership.leadership.autoconfigure.RatisPropertiesCustomizer;
import io.membership.leadership.history.LeaseHistory.Tenure;
import io.membership.leadership.internal.actuate.LeadershipHealthIndicator;
import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.table.Command;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Stands for a role, asks all the time whether it leads, and lets the voters write an
 * entry several times a second. {@link LeaseHistory} and {@link Writes} read what it
 * prints.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class LeaderProgram {

	static final String ROLE = "reports";

	static final String VOTER_STATE = "VOTER ";

	private static final long PRINT_NANOS = 50_000_000;

	private static final long LOOK_MILLIS = 5;

	private static final long WRITE_MILLIS = 200;

	public static void main(String[] args) {
		new SpringApplication(LeaderProgram.class).run(args);
	}

	@Bean
	CommandLineRunner watch(Leadership leadership, VoterConnection voters, LeadershipHealthIndicator health) {
		leadership.stand(ROLE);
		return (arguments) -> {
			new Thread(() -> watchAlways(leadership)).start();
			new Thread(() -> writeAlways(voters)).start();
			new Thread(() -> printVoterState(health)).start();
		};
	}

	/**
	 * Without protection a voter also stands for election when its own timer was late.
	 */
	@Bean
	RatisPropertiesCustomizer protection(@Value("${test.protected:true}") boolean isProtected) {
		return (properties) -> {
			if (!isProtected) {
				RaftServerConfigKeys.LeaderElection.setPreVote(properties, false);
				RaftServerConfigKeys.setSleepDeviationThreshold(properties, TimeDuration.valueOf(1, TimeUnit.HOURS));
			}
		};
	}

	/** Compacts the log within seconds instead of hours. */
	@Bean
	RatisPropertiesCustomizer earlySnapshots() {
		return (properties) -> {
			RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 200);
			RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("16KB"));
			RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
		};
	}

	/** What one should not do: the member is down when the voters have no leader. */
	@Bean
	HealthIndicator leaderHealthIndicator(Leadership leadership) {
		return () -> {
			try {
				leadership.leader(ROLE, Consistency.CONSISTENT);
				return Health.up().build();
			}
			catch (VotersUnavailableException ex) {
				return Health.down(ex).build();
			}
		};
	}

	private static void watchAlways(Leadership leadership) {
		Tenure current = new Tenure("", 0, 0, 0);
		long printed = 0;
		while (true) {
			long before = System.nanoTime();
			OptionalLong token = leadership.token(ROLE);
			long after = System.nanoTime();
			if (token.isPresent()) {
				boolean began = token.getAsLong() != current.token();
				current = new Tenure("", token.getAsLong(), began ? after : current.first(), before);
				if (began || after - printed > PRINT_NANOS) {
					System.out.println(current.line());
					printed = after;
				}
			}
			pause(LOOK_MILLIS);
		}
	}

	private static void printVoterState(LeadershipHealthIndicator health) {
		Object printed = null;
		while (true) {
			Object state = health.health().getDetails().get("voter");
			if (!Objects.equals(state, printed)) {
				System.out.println(VOTER_STATE + state);
				printed = state;
			}
			pause(WRITE_MILLIS);
		}
	}

	private static void writeAlways(VoterConnection voters) {
		Writes writes = new Writes(0, 0);
		while (true) {
			try {
				voters.send(new Command.Tick());
				writes = writes.plus(new Writes(1, 0));
			}
			catch (IOException ex) {
				writes = writes.plus(new Writes(0, 1));
			}
			System.out.println(writes.line());
			pause(WRITE_MILLIS);
		}
	}

	private static void pause(long millis) {
		try {
			Thread.sleep(millis);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
