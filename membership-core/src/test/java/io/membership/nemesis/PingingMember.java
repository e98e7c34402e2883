package io.membership.nemesis;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import io.membership.PacketProtocol;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.MemberlistListener;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalMemberlist;

/**
 * A member with default timeouts that pings all others and prints what happens, with the
 * time.
 */
public final class PingingMember {

	private PingingMember() {
	}

	/**
	 * Runs the member, which advertises port 7946.
	 * @param arguments its name, the protocol of its packets, its advertised address, the
	 * port to bind and a seed
	 * @throws IOException if it cannot start
	 */
	public static void main(String[] arguments) throws IOException {
		InetAddress advertised = InetAddress.getByName(arguments[2]);
		Memberlist member = InternalMemberlist.create(
				MemberlistConfig.lan(arguments[0])
					.withEncryption((encryption) -> encryption.withRequired(false))
					.withTransport((transport) -> transport.withPackets(PacketProtocol.valueOf(arguments[1])))
					.withNetwork((network) -> network.withAdvertiseAddress(advertised)
						.withAdvertisePort(7946)
						.withBindPort(Integer.parseInt(arguments[3])))
					.withSeeds((seeds) -> seeds.withAddresses(List.of(arguments[4]))),
				Delegates.none(), NettyTransportFactory.shared());
		member.subscribe(new MemberlistListener() {

			@Override
			public void memberEvent(MemberlistEvent event) {
				print(event.type() + " " + event.member().name()
						+ (event.member().failureConfirmed() ? " confirmed" : ""));
			}

		});
		member.start();
		Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(() -> {
			for (Member other : member.gossipMembers()) {
				member.ping(other).thenRun(() -> print("PONG " + other.name()));
			}
		}, 0, 250, TimeUnit.MILLISECONDS);
	}

	private static void print(String text) {
		System.out.println(text + " at " + System.currentTimeMillis());
	}

}
