package io.membership.cluster.internal.snapshot;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replays a snapshot file line by line. A file may hold anything, after a full disk, a
 * crash between two bytes, or a write by another program: invalid lines are skipped and
 * counted, and a last line without its end is ignored, as it may be incomplete.
 * <p>
 * As in Serf, {@code leave} discards everything before it, unless the member should
 * rejoin after leaving; later lines count again. Unlike in Serf, a clock never goes back.
 */
final class SnapshotReader {

	/** Longer lines are skipped; names have at most 255 bytes. */
	private static final int MAX_LINE = 4096;

	private static final Pattern ADDRESS = Pattern.compile("(?:[0-9.]+|\\[[0-9a-fA-F:.]+\\]):([0-9]{1,5})");

	private static final Pattern NUMBER = Pattern.compile("[0-9]{1,20}");

	private final boolean rejoinAfterLeave;

	private final Map<String, String> alive = new LinkedHashMap<>();

	private final Map<String, String> failed = new LinkedHashMap<>();

	private long clock;

	private long eventClock;

	private long queryClock;

	private boolean left;

	private boolean torn;

	private int skipped;

	SnapshotReader(boolean rejoinAfterLeave) {
		this.rejoinAfterLeave = rejoinAfterLeave;
	}

	/** Replays the content of a file. */
	void read(InputStream in) throws IOException {
		ByteArrayOutputStream line = new ByteArrayOutputStream();
		for (int next = in.read(); next >= 0; next = in.read()) {
			if (next == '\n') {
				replay(line.toByteArray());
				line.reset();
			}
			else if (line.size() <= MAX_LINE) {
				line.write(next);
			}
		}
		this.torn = line.size() > 0;
	}

	Snapshot snapshot() {
		return new Snapshot(this.alive, this.failed, this.clock, this.eventClock, this.queryClock, this.left);
	}

	int skipped() {
		return this.skipped;
	}

	/** Nothing may be appended to such a file. */
	boolean isTorn() {
		return this.torn;
	}

	private void replay(byte[] bytes) {
		try {
			String line = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
			if (bytes.length > MAX_LINE || !replay(line)) {
				this.skipped++;
			}
		}
		catch (CharacterCodingException ex) {
			this.skipped++;
		}
	}

	/** Applies a line; returns whether it is valid. */
	private boolean replay(String line) {
		if (line.startsWith(Snapshot.ALIVE)) {
			boolean valid = member(line.substring(Snapshot.ALIVE.length()), this.alive, this.failed);
			this.left &= !valid;
			return valid;
		}
		if (line.startsWith(Snapshot.FAILED)) {
			return member(line.substring(Snapshot.FAILED.length()), this.failed, this.alive);
		}
		if (line.startsWith(Snapshot.NOT_ALIVE)) {
			String name = line.substring(Snapshot.NOT_ALIVE.length());
			this.alive.remove(name);
			this.failed.remove(name);
			return true;
		}
		if (line.equals(Snapshot.LEAVE)) {
			leave();
			return true;
		}
		// Older versions of Serf kept the coordinate here.
		return clock(line) || line.startsWith("#") || line.startsWith("coordinate: ");
	}

	private boolean clock(String line) {
		int colon = line.indexOf(':');
		String text = (colon > 0) ? line.substring(Math.min(colon + 2, line.length())) : "";
		if (!isTime(text)) {
			return false;
		}
		long time = Long.parseUnsignedLong(text);
		switch (line.substring(0, line.length() - text.length())) {
			case Snapshot.CLOCK -> this.clock = later(this.clock, time);
			case Snapshot.EVENT_CLOCK -> this.eventClock = later(this.eventClock, time);
			case Snapshot.QUERY_CLOCK -> this.queryClock = later(this.queryClock, time);
			default -> {
				return false;
			}
		}
		return true;
	}

	private static boolean member(String nameAndAddress, Map<String, String> to, Map<String, String> from) {
		int space = nameAndAddress.lastIndexOf(' ');
		if (space <= 0 || !isAddress(nameAndAddress.substring(space + 1))) {
			return false;
		}
		String name = nameAndAddress.substring(0, space);
		from.remove(name);
		to.remove(name);
		to.put(name, nameAndAddress.substring(space + 1));
		return true;
	}

	private void leave() {
		this.left = true;
		if (!this.rejoinAfterLeave) {
			this.alive.clear();
			this.failed.clear();
			this.clock = 0;
			this.eventClock = 0;
			this.queryClock = 0;
		}
	}

	private static boolean isAddress(String text) {
		Matcher matcher = ADDRESS.matcher(text);
		if (!matcher.matches()) {
			return false;
		}
		int port = Integer.parseInt(matcher.group(1));
		return port > 0 && port <= 65535;
	}

	private static long later(long known, long time) {
		return (Long.compareUnsigned(time, known) > 0) ? time : known;
	}

	private static boolean isTime(String text) {
		// 20 digits may exceed 64 bits
		return NUMBER.matcher(text).matches() && (text.length() < 20 || text.compareTo("18446744073709551615") <= 0);
	}

}
