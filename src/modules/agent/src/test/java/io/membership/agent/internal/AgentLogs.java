package io.membership.agent.internal;

import java.util.ArrayList;
import java.util.List;

/** Reads the lines that a log has kept. */
public final class AgentLogs {

	private AgentLogs() {
	}

	public static List<String> lines(AgentLog log, AgentLog.Level minimum) {
		List<String> lines = new ArrayList<>();
		log.watch(minimum, lines::add).close();
		return lines;
	}

}
