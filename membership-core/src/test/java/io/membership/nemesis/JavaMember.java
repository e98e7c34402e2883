package io.membership.nemesis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.MemberChange;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;

/**
 * A program that is a member with the default settings. It publishes ten user events a
 * second, and prints what it is told in the words of Serf's log.
 */
public final class JavaMember {

	private JavaMember() {
	}

	/**
	 * Runs the member.
	 * @param arguments its name, the file of its snapshot and the seeds
	 * @throws IOException if it cannot start
	 */
	public static void main(String[] arguments) throws IOException {
		String name = arguments[0];
		List<String> seeds = List.of(arguments).subList(2, arguments.length);
		Cluster cluster = InternalCluster.create(ClusterConfig
			.of(MemberlistConfig.lan(name)
				.withEncryption((encryption) -> encryption.withRequired(false))
				.withSeeds((change) -> change.withAddresses(seeds)))
			.withSnapshot((snapshot) -> snapshot.withPath(Path.of(arguments[1]))), NettyTransportFactory.shared());
		cluster.subscribe(JavaMember::print);
		cluster.start();
		AtomicInteger count = new AtomicInteger();
		String prefix = name + "-" + ProcessHandle.current().pid() + "-";
		ScheduledExecutorService publisher = Executors.newSingleThreadScheduledExecutor();
		publisher.scheduleWithFixedDelay(() -> cluster.publish(prefix + count.incrementAndGet(), new byte[0], false), 1,
				1, TimeUnit.SECONDS);
	}

	private static void print(SerfEvent event) {
		if (event instanceof SerfEvent.User user) {
			System.out.println("Received event: user-event: " + user.name());
		}
		else if (event instanceof SerfEvent.MembersChanged change) {
			change.members().forEach((member) -> System.out.println(word(change.type()) + " " + member.name()));
		}
	}

	private static String word(MemberChange type) {
		return switch (type) {
			case JOINED -> "EventMemberJoin:";
			case FAILED -> "EventMemberFailed:";
			case LEFT -> "EventMemberLeave:";
			case UPDATED -> "EventMemberUpdate:";
			case SUSPECTED -> "suspect=true";
			case RECOVERED -> "suspect=false";
			case REAPED -> "EventMemberReap:";
		};
	}

}
