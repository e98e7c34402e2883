package io.membership.benchmarks.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.benchmarks.cluster.BenchmarkMember;
import io.membership.benchmarks.cluster.Reports;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/** Channels of JGroups with its own configuration for TCP. */
final class JGroupsPeer extends TcpPeer {

	JGroupsPeer() {
		super(JChannel.class);
	}

	@Override
	public BenchmarkMember member(Reports cluster, int index) {
		return new JGroupsMember(cluster, index);
	}

	/** Creates a channel that is not yet connected. */
	static JChannel channel(int seedPort, int port) throws Exception {
		// tcp.xml enables Nagle's algorithm, which delays single messages
		System.setProperty("tcp-nodelay", "true");
		JChannel created = new JChannel("tcp.xml").name(address(port));
		ProtocolStack stack = created.getProtocolStack();
		InetAddress host = host(port);
		TP transport = stack.getTransport();
		transport.setBindAddress(host);
		transport.setBindPort(port);
		transport.getDiagnosticsHandler().setEnabled(false);
		stack.<FD_SOCK2>findProtocol(FD_SOCK2.class).setBindAddress(host);
		stack.<GMS>findProtocol(GMS.class).printLocalAddress(false);
		stack.<TCPPING>findProtocol(TCPPING.class)
			.setInitialHosts(List.of(new InetSocketAddress(host(seedPort), seedPort)))
			.setPortRange(0);
		return created;
	}

	private static final class JGroupsMember extends TcpMember implements Receiver {

		private volatile @Nullable JChannel channel;

		/**
		 * Members of the last view, with their names, which JGroups forgets when they
		 * leave.
		 */
		private Map<Address, String> view = Map.of();

		private JGroupsMember(Reports cluster, int index) {
			super(cluster, index);
		}

		@Override
		void connect() throws Exception {
			JChannel created = channel(TcpPeer.port(0), port());
			created.setReceiver(this);
			created.connect("benchmark");
			this.channel = created;
		}

		@Override
		public synchronized void viewAccepted(View accepted) {
			Map<Address, String> now = new HashMap<>();
			for (Address member : accepted.getMembers()) {
				now.put(member, this.view.getOrDefault(member, member.toString()));
				if (!this.view.containsKey(member)) {
					joined();
				}
			}
			this.view.forEach((member, name) -> {
				if (!now.containsKey(member)) {
					gone(name);
				}
			});
			this.view = now;
		}

		@Override
		public void receive(Message message) {
			arrived(Arrays.copyOfRange(message.getArray(), message.getOffset(),
					message.getOffset() + message.getLength()));
		}

		@Override
		void disconnect() {
			Util.close(this.channel);
		}

		@Override
		protected void shutdown() {
			JChannel connected = this.channel;
			if (connected != null && connected.isConnected()) {
				try {
					Util.shutdown(connected);
				}
				catch (Exception ex) {
					throw new IllegalStateException("Cannot stop " + address(), ex);
				}
			}
		}

		@Override
		protected void broadcast(long id, byte[] message) {
			JChannel connected = this.channel;
			if (connected != null) {
				try {
					connected.send(null, message);
				}
				catch (Exception ex) {
					throw new IllegalStateException("Cannot send from " + address(), ex);
				}
			}
		}

	}

}
