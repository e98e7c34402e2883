package io.membership.agent.internal;

import java.util.List;

import io.membership.ClusterMember;
import io.membership.ProtocolVersions;
import io.membership.internal.spi.MemberDetails;

/** Writes members in the format of the RPC protocol. */
final class MemberWriter {

	private MemberWriter() {
	}

	static IpcWriter write(IpcWriter out, List<ClusterMember> members) {
		out.array(members.size());
		members.forEach((member) -> write(out, member));
		return out;
	}

	private static void write(IpcWriter out, ClusterMember member) {
		out.map(11);
		out.key("Addr").bytes(member.address().getAddress().getAddress());
		ProtocolVersions versions = MemberDetails.of(member).versions();
		out.key("DelegateCur").unsigned(versions.delegateCurrent());
		out.key("DelegateMax").unsigned(versions.delegateMax());
		out.key("DelegateMin").unsigned(versions.delegateMin());
		out.key("Name").text(member.name());
		out.key("Port").unsigned(member.address().getPort());
		out.key("ProtocolCur").unsigned(versions.protocolCurrent());
		out.key("ProtocolMax").unsigned(versions.protocolMax());
		out.key("ProtocolMin").unsigned(versions.protocolMin());
		out.key("Status").text(member.status().serfName());
		out.key("Tags").textMap(member.tags());
	}

}
