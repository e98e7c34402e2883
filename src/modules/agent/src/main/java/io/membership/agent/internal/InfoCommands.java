package io.membership.agent.internal;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

import com.google.re2j.PatternSyntaxException;
import io.membership.ClusterMember;
import io.membership.internal.spi.Coordinate;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.StructReader;

/** Read-only commands. */
final class InfoCommands {

	private static final Coordinate UNKNOWN_COORDINATE = new Coordinate(new double[0], 0, 0, 0);

	private final RpcContext context;

	InfoCommands(RpcContext context) {
		this.context = context;
	}

	CompletionStage<RpcReply> listMembers() {
		return membersReply(this.context.target().members());
	}

	/**
	 * Returns the members that match. As in Serf, an invalid expression ends the
	 * connection.
	 * @throws WireException if an expression is invalid
	 */
	CompletionStage<RpcReply> listFilteredMembers(StructReader body) throws IOException {
		try {
			MemberFilter filter = new MemberFilter(body.textMap("Tags"), body.text("Status"), body.text("Name"));
			return membersReply(filter.selectMatching(this.context.target().members()));
		}
		catch (PatternSyntaxException ex) {
			throw WireException
				.malformed("a member filter is not valid RE2 syntax: " + SafeText.of(String.valueOf(ex.getMessage())));
		}
	}

	private static CompletionStage<RpcReply> membersReply(List<ClusterMember> members) {
		return RpcReply.of(MemberWriter.write(new IpcWriter().map(1).key("Members"), members)).toCompletedStage();
	}

	CompletionStage<RpcReply> coordinate(StructReader body) throws IOException {
		Coordinate known = this.context.target().coordinate(body.text("Node")).orElse(null);
		Coordinate coordinate = (known != null) ? known : UNKNOWN_COORDINATE;
		IpcWriter out = new IpcWriter().map(2).key("Coord").map(4);
		out.key("Adjustment").decimal(coordinate.adjustment()).key("Error").decimal(coordinate.error());
		out.key("Height").decimal(coordinate.height()).key("Vec");
		if (known == null) {
			out.nil();
		}
		else {
			out.array(known.point().length);
			for (double component : known.point()) {
				out.decimal(component);
			}
		}
		return RpcReply.of(out.key("Ok").bool(known != null)).toCompletedStage();
	}

	CompletionStage<RpcReply> stats() {
		RpcTarget target = this.context.target();
		IpcWriter out = new IpcWriter().map(5);
		out.key("agent").textMap(Map.of("name", target.name()));
		out.key("event_handlers").textMap(new TreeMap<>(this.context.application().eventHandlers()));
		String processors = String.valueOf(Runtime.getRuntime().availableProcessors());
		String threads = String.valueOf(ManagementFactory.getThreadMXBean().getThreadCount());
		out.key("runtime")
			.textMap(new TreeMap<>(Map.of("arch", System.getProperty("os.arch"), "cpu_count", processors, "goroutines",
					threads, "max_procs", processors, "os", System.getProperty("os.name").toLowerCase(Locale.ROOT),
					"version", "java" + System.getProperty("java.version"))));
		out.key("serf").textMap(new TreeMap<>(target.stats()));
		return RpcReply.of(out.key("tags").textMap(new TreeMap<>(target.tags()))).toCompletedStage();
	}

}
