package io.membership.gossip.internal.table;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.membership.gossip.CidrBlock;
import org.jspecify.annotations.Nullable;

/**
 * Decides which addresses from the wire are trusted, and where a packet may cause this
 * member to send.
 */
public final class AddressRules {

	private final List<CidrBlock> allowed;

	private final BooleanSupplier strict;

	private final MemberTable table;

	private final OpenJoins joins;

	/**
	 * Creates the rules.
	 * @param allowed networks that members may be in; empty for all
	 * @param strict whether unknown peers are distrusted
	 * @param table the known members
	 * @param joins the seeds that this member is joining through
	 */
	public AddressRules(List<CidrBlock> allowed, BooleanSupplier strict, MemberTable table, OpenJoins joins) {
		this.allowed = allowed;
		this.strict = strict;
		this.table = table;
		this.joins = joins;
	}

	/**
	 * Creates an address from the bytes of a message. IPv4-mapped IPv6 addresses become
	 * IPv4 ones, so that both spellings are the same address.
	 * @return the address, or {@code null} if it is not a unicast address with a port
	 */
	public static @Nullable InetSocketAddress ofWire(byte @Nullable [] raw, int port) {
		if (raw == null || (raw.length != 4 && raw.length != 16) || port <= 0 || port > 65535) {
			return null;
		}
		try {
			InetAddress address = InetAddress.getByAddress(raw);
			boolean broadcast = raw.length == 4 && (raw[0] & raw[1] & raw[2] & raw[3] & 0xff) == 0xff;
			if (address.isAnyLocalAddress() || address.isMulticastAddress() || broadcast) {
				return null;
			}
			return new InetSocketAddress(address, port);
		}
		catch (UnknownHostException ex) {
			return null;
		}
	}

	/**
	 * Whether unknown peers are distrusted, because any host can send packets.
	 */
	public boolean isStrict() {
		return this.strict.getAsBoolean();
	}

	/**
	 * Whether this member trusts a packet's announcements of unknown nodes.
	 * @param source the source of the packet
	 */
	public boolean isVouchedBy(InetSocketAddress source) {
		// the packets of a seed can overtake its state
		return !isStrict() || this.table.knowsSocket(source) || this.joins.isOpenTo(source);
	}

	/** Whether a member may have an address. */
	public boolean isMemberAllowed(InetAddress address) {
		return this.allowed.isEmpty() || this.allowed.stream().anyMatch((block) -> block.contains(address));
	}

	/**
	 * Whether a packet can make this member send to an address. Without this check, any
	 * host could use this member to reflect traffic or to scan ports.
	 * @param address the address
	 * @param sender the source of the packet; {@code null} if that is not known
	 */
	public boolean isReplyAllowed(InetAddress address, @Nullable InetAddress sender) {
		return !isStrict() || address.equals(sender) || this.table.knowsAddress(address) || isListed(address);
	}

	/**
	 * Whether a message that is gossiped to all members can make this one send to an
	 * address. All of them may answer it, so it must be the exact address of a member,
	 * and not just another port of its machine.
	 */
	public boolean isAnswerAllowed(InetSocketAddress address) {
		return !isStrict() || this.table.knowsSocket(address) || isListed(address.getAddress());
	}

	private boolean isListed(InetAddress address) {
		return !this.allowed.isEmpty() && isMemberAllowed(address);
	}

}
