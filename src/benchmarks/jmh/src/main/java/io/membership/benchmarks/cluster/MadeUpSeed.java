package io.membership.benchmarks.cluster;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.Memberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.StatusCodes;

/** A seed that tells one member of many others, which do not exist. */
final class MadeUpSeed {

	/** The discard port. */
	private static final int PORT = 9;

	private MadeUpSeed() {
	}

	/** Lets a member join the seed, and returns when it knows the made-up members. */
	static void tell(Memberlist member, int count) throws Exception {
		ProtocolVersions own = member.localMember().versions();
		byte[] versions = { (byte) own.protocolMin(), (byte) own.protocolMax(), (byte) own.protocolCurrent(),
				(byte) own.delegateMin(), (byte) own.delegateMax(), (byte) own.delegateCurrent() };
		List<Message.NodeState> nodes = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			nodes.add(new Message.NodeState(String.format(Locale.ROOT, "node-%05d", i),
					new byte[] { 127, 1, (byte) (i >> 8), (byte) i }, PORT, null, 1 + i % 7,
					StatusCodes.toMemberlistCode(MemberStatus.ALIVE), versions,
					Message.Alive.CAPABILITY_RECIPIENT_CHECK, 1));
		}
		try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			CompletableFuture<?> joined = member.join(List.of("127.0.0.1:" + server.getLocalPort()));
			try (Socket stream = server.accept()) {
				stream.getOutputStream()
					.write(MessageCodec.encodeStream(new Message.PushPull(true, nodes, new byte[0])));
				joined.get();
			}
		}
	}

}
