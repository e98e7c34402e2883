package io.membership.internal.wire;

import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * One message of memberlist's protocol. Unsigned 32-bit numbers are held in a {@code
 * long}, addresses as the raw 4 or 16 bytes of the wire (not validated, not normalized),
 * names as received (untrusted text). The byte arrays belong to the record, do not modify
 * them. {@code null} bytes are nil on the wire, which differs from empty bytes.
 */
public interface Message {

	MessageType type();

	/**
	 * Direct probe of a node.
	 *
	 * @param seqNo sequence number of the probe, unsigned 32 bits
	 * @param node name of the probed node, which alone answers; empty for any node
	 * @param sourceAddr where to send the ack; {@code null} or empty: to the sender of
	 * the packet
	 * @param sourcePort port for the ack; 0: to the sender of the packet
	 * @param sourceNode name of the prober; empty from old senders
	 */
	record Ping(long seqNo, String node, byte @Nullable [] sourceAddr, int sourcePort,
			String sourceNode) implements Message {

		@Override
		public MessageType type() {
			return MessageType.PING;
		}

	}

	/**
	 * Request to probe a third node.
	 *
	 * @param seqNo sequence number of the prober's probe
	 * @param target address of the third node
	 * @param port port of the third node
	 * @param node name of the third node
	 * @param nack whether the prober wants a nack if the third node does not answer
	 * @param sourceAddr where to send the ack; {@code null} or empty: to the sender of
	 * the packet
	 * @param sourcePort port for the ack
	 * @param sourceNode name of the prober
	 */
	record IndirectPing(long seqNo, byte @Nullable [] target, int port, String node, boolean nack,
			byte @Nullable [] sourceAddr, int sourcePort, String sourceNode) implements Message {

		@Override
		public MessageType type() {
			return MessageType.INDIRECT_PING;
		}

	}

	/**
	 * Answer to a ping.
	 *
	 * @param seqNo sequence number of the ping
	 * @param payload opaque bytes of the ping delegate, or {@code null}
	 */
	record Ack(long seqNo, byte @Nullable [] payload) implements Message {

		@Override
		public MessageType type() {
			return MessageType.ACK;
		}

	}

	/**
	 * Reports that the helper of an indirect ping received no ack in time.
	 *
	 * @param seqNo sequence number of the indirect ping
	 */
	record Nack(long seqNo) implements Message {

		@Override
		public MessageType type() {
			return MessageType.NACK;
		}

	}

	/**
	 * Error reply on a stream.
	 *
	 * @param error error text, untrusted
	 */
	record ErrorReply(String error) implements Message {

		@Override
		public MessageType type() {
			return MessageType.ERROR;
		}

	}

	/**
	 * A node is suspected to have failed.
	 *
	 * @param incarnation incarnation of the suspected node
	 * @param node the suspected node
	 * @param from the node that suspects it
	 */
	record Suspect(long incarnation, String node, String from) implements Message {

		@Override
		public MessageType type() {
			return MessageType.SUSPECT;
		}

	}

	/**
	 * A node has failed, or has left if it announces this itself.
	 *
	 * @param incarnation incarnation of the dead node
	 * @param node the dead node
	 * @param from the node that declares it dead; equal to {@code node} for a graceful
	 * leave
	 * @param exited the run of the node whose process is known to have exited; 0 if the
	 * node was only silent
	 */
	record Dead(long incarnation, String node, String from, long exited) implements Message {

		/**
		 * Creates a message without evidence of a process exit.
		 * @param incarnation incarnation of the dead node
		 * @param node the dead node
		 * @param from the node that declares it dead
		 */
		public Dead(long incarnation, String node, String from) {
			this(incarnation, node, from, 0);
		}

		public boolean confirmsExit() {
			return this.exited != 0;
		}

		@Override
		public MessageType type() {
			return MessageType.DEAD;
		}

	}

	/**
	 * A node is alive.
	 *
	 * @param incarnation incarnation of the node
	 * @param node its name
	 * @param addr its address
	 * @param port its port; 0 from protocol 1 senders
	 * @param meta its metadata
	 * @param vsn its six version bytes: protocol min, max, current, delegate min, max,
	 * current
	 * @param extensions bits for what the node understands beyond memberlist's protocol;
	 * members that know no extensions skip the field
	 * @param run the id of the node's current run; 0 if the node or a relay does not
	 * support extensions
	 */
	record Alive(long incarnation, String node, byte @Nullable [] addr, int port, byte @Nullable [] meta,
			byte @Nullable [] vsn, int extensions, long run) implements Message {

		/** Capability: accepts links. */
		public static final int CAPABILITY_LINKS = 128;

		/** Capability: socket-based failure detection. */
		public static final int CAPABILITY_EXIT_WATCH = 64;

		/**
		 * Capability: checks the recipient of a packet. Every member of this library has
		 * it.
		 */
		public static final int CAPABILITY_RECIPIENT_CHECK = 16;

		/** Capability: reliable topics and state channels. */
		public static final int CAPABILITY_CHANNELS = 4;

		/**
		 * Creates a message about a node without extensions.
		 * @param incarnation incarnation of the node
		 * @param node its name
		 * @param addr its address
		 * @param port its port
		 * @param meta its metadata
		 * @param vsn its version bytes
		 */
		public Alive(long incarnation, String node, byte @Nullable [] addr, int port, byte @Nullable [] meta,
				byte @Nullable [] vsn) {
			this(incarnation, node, addr, port, meta, vsn, 0, 0);
		}

		/**
		 * Returns whether the run ID is known. Go members and Serf agents have none, and
		 * strip it from the messages that they relay.
		 */
		public boolean hasRunId() {
			return this.run != 0;
		}

		/**
		 * Returns whether this message lists all the capabilities that its node
		 * announced. A Go member strips them and the run ID when it relays the message. A
		 * peer can restore the run ID and {@link #CAPABILITY_CHANNELS} from the channels
		 * tag. No member announces that capability alone, so such a message is recognized
		 * as incomplete.
		 */
		public boolean hasAllCapabilities() {
			return hasRunId() && this.extensions != CAPABILITY_CHANNELS;
		}

		@Override
		public MessageType type() {
			return MessageType.ALIVE;
		}

	}

	/**
	 * Opaque bytes for the application. In a packet, the payload reaches to the end of
	 * its part; on a stream, a header gives its length.
	 *
	 * @param payload the bytes
	 */
	record User(byte[] payload) implements Message {

		@Override
		public MessageType type() {
			return MessageType.USER;
		}

	}

	/**
	 * Full state of one side of a push/pull exchange.
	 *
	 * @param join whether the initiator is joining
	 * @param nodes the sender's state of every node
	 * @param userState opaque state of the application; empty if there is none
	 * @param searching whether this must not be taken for the cluster's state, because
	 * the sender has not found its cluster yet. Go members never send it
	 * @param application the hash of the name of the sender's application; 0 if unknown
	 */
	record PushPull(boolean join, List<NodeState> nodes, byte[] userState, boolean searching,
			int application) implements Message {

		/** Creates the state of an established member of an unknown application. */
		public PushPull(boolean join, List<NodeState> nodes, byte[] userState) {
			this(join, nodes, userState, false, 0);
		}

		@Override
		public MessageType type() {
			return MessageType.PUSH_PULL;
		}

	}

	/**
	 * The state of one node in a push/pull.
	 *
	 * @param name name of the node
	 * @param addr its address
	 * @param port its port
	 * @param meta its metadata
	 * @param incarnation its incarnation
	 * @param state 0 alive, 1 suspect, 2 dead, 3 left; other values are possible from
	 * newer senders
	 * @param vsn its six version bytes
	 * @param extensions as in {@link Alive}
	 * @param run as in {@link Alive}
	 * @param exited whether it is dead and the process of this run is known to have
	 * exited
	 */
	record NodeState(String name, byte @Nullable [] addr, int port, byte @Nullable [] meta, long incarnation, int state,
			byte @Nullable [] vsn, int extensions, long run, boolean exited) {

		/**
		 * Creates the state of a node that is not known to have exited.
		 * @param name name of the node
		 * @param addr its address
		 * @param port its port
		 * @param meta its metadata
		 * @param incarnation its incarnation
		 * @param state its state
		 * @param vsn its version bytes
		 * @param extensions its capabilities
		 * @param run its run
		 */
		public NodeState(String name, byte @Nullable [] addr, int port, byte @Nullable [] meta, long incarnation,
				int state, byte @Nullable [] vsn, int extensions, long run) {
			this(name, addr, port, meta, incarnation, state, vsn, extensions, run, false);
		}

		/**
		 * Creates the state of a node without extensions.
		 * @param name name of the node
		 * @param addr its address
		 * @param port its port
		 * @param meta its metadata
		 * @param incarnation its incarnation
		 * @param state its state
		 * @param vsn its version bytes
		 */
		public NodeState(String name, byte @Nullable [] addr, int port, byte @Nullable [] meta, long incarnation,
				int state, byte @Nullable [] vsn) {
			this(name, addr, port, meta, incarnation, state, vsn, 0, 0);
		}

		/** Returns a copy with another state and incarnation, not marked as exited. */
		public NodeState withState(int newState, long newIncarnation) {
			return new NodeState(this.name, this.addr, this.port, this.meta, newIncarnation, newState, this.vsn,
					this.extensions, this.run, false);
		}

		/**
		 * Returns a copy whose process is known to have exited.
		 * @param exitedRun the run of that process
		 */
		public NodeState withExit(long exitedRun) {
			return new NodeState(this.name, this.addr, this.port, this.meta, this.incarnation, this.state, this.vsn,
					this.extensions, exitedRun, true);
		}

		public Alive toAlive() {
			return new Alive(this.incarnation, this.name, this.addr, this.port, this.meta, this.vsn, this.extensions,
					this.run);
		}

		/**
		 * Returns whether another state has the same address and port.
		 * @param other the other state
		 * @return whether the bytes and the port are equal
		 */
		public boolean hasAddressOf(NodeState other) {
			return this.port == other.port && Arrays.equals(this.addr, other.addr);
		}

		/** Returns whether the run ID is known; see {@link Alive#hasRunId()}. */
		public boolean hasRunId() {
			return this.run != 0;
		}

		/** Compares the contents of the arrays. */
		@Override
		public boolean equals(Object other) {
			return other instanceof NodeState that && this.incarnation == that.incarnation && this.state == that.state
					&& hasAddressOf(that) && this.extensions == that.extensions && this.run == that.run
					&& this.exited == that.exited && this.name.equals(that.name) && Arrays.equals(this.meta, that.meta)
					&& Arrays.equals(this.vsn, that.vsn);
		}

		@Override
		public int hashCode() {
			return 31 * (31 * this.name.hashCode() + Long.hashCode(this.incarnation)) + this.state;
		}

	}

}
