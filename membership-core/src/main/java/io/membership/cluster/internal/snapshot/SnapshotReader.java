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

import io.membership.Addresses;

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
	private static final int MAX_LINE_BYTES = 4096;

	/** Compaction keeps the file of even the largest cluster far below these limits. */
	private static final int MAX_FILE_BYTES = 8 << 20;

	private static final int MAX_MEMBERS = 50_000;

	private static final Pattern ADDRESS_PATTERN = Pattern.compile("([0-9.]+|\\[[0-9a-fA-F:.]+\\]):([0-9]{1,5})");

	private static final Pattern NUMBER_PATTERN = Pattern.compile("[0-9]{1,20}");

	private final boolean rejoinAfterLeave;

	private final Map<String, String> aliveMembers = new LinkedHashMap<>();

	private final Map<String, String> failedMembers = new LinkedHashMap<>();

	private long memberClock;

	private long eventClock;

	private long queryClock;

	private boolean hasLeft;

	private boolean lastLineIncomplete;

	private int skippedLines;

	SnapshotReader(boolean rejoinAfterLeave) {
		this.rejoinAfterLeave = rejoinAfterLeave;
	}

	/**
	 * Replays the content of a file.
	 * @throws IOException if it cannot be read, or is too large to hold in memory
	 */
	void read(InputStream in) throws IOException {
		ByteArrayOutputStream line = new ByteArrayOutputStream();
		int size = 0;
		for (int next = in.read(); next >= 0; next = in.read()) {
			if (++size > MAX_FILE_BYTES || this.aliveMembers.size() + this.failedMembers.size() > MAX_MEMBERS) {
				throw new IOException("it exceeds the limit of 8 MiB or 50,000 members");
			}
			if (next == '\n') {
				replayLine(line.toByteArray());
				line.reset();
			}
			else if (line.size() <= MAX_LINE_BYTES) {
				line.write(next);
			}
		}
		this.lastLineIncomplete = line.size() > 0;
	}

	Snapshot snapshot() {
		return new Snapshot(this.aliveMembers, this.failedMembers, this.memberClock, this.eventClock, this.queryClock,
				this.hasLeft);
	}

	int skippedLines() {
		return this.skippedLines;
	}

	/**
	 * Returns whether the file ends in the middle of a line. A line that is appended to
	 * such a file would be corrupted.
	 */
	boolean isLastLineIncomplete() {
		return this.lastLineIncomplete;
	}

	private void replayLine(byte[] bytes) {
		try {
			String line = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
			if (bytes.length > MAX_LINE_BYTES || !replayLine(line)) {
				this.skippedLines++;
			}
		}
		catch (CharacterCodingException ex) {
			this.skippedLines++;
		}
	}

	/** Applies a line; returns whether it is valid. */
	private boolean replayLine(String line) {
		if (line.startsWith(Snapshot.ALIVE_PREFIX)) {
			boolean valid = applyMemberLine(line.substring(Snapshot.ALIVE_PREFIX.length()), this.aliveMembers,
					this.failedMembers);
			this.hasLeft &= !valid;
			return valid;
		}
		if (line.startsWith(Snapshot.FAILED_PREFIX)) {
			return applyMemberLine(line.substring(Snapshot.FAILED_PREFIX.length()), this.failedMembers,
					this.aliveMembers);
		}
		if (line.startsWith(Snapshot.NOT_ALIVE_PREFIX)) {
			String name = line.substring(Snapshot.NOT_ALIVE_PREFIX.length());
			this.aliveMembers.remove(name);
			this.failedMembers.remove(name);
			return true;
		}
		if (line.equals(Snapshot.LEAVE_LINE)) {
			applyLeaveLine();
			return true;
		}
		// Comments are valid, and so are the coordinate lines of older Serf versions.
		return applyClockLine(line) || line.startsWith("#") || line.startsWith("coordinate: ");
	}

	private boolean applyClockLine(String line) {
		int colon = line.indexOf(':');
		String text = (colon > 0) ? line.substring(Math.min(colon + 2, line.length())) : "";
		if (!isLamportTime(text)) {
			return false;
		}
		long time = Long.parseUnsignedLong(text);
		switch (line.substring(0, line.length() - text.length())) {
			case Snapshot.CLOCK_PREFIX -> this.memberClock = maxUnsigned(this.memberClock, time);
			case Snapshot.EVENT_CLOCK_PREFIX -> this.eventClock = maxUnsigned(this.eventClock, time);
			case Snapshot.QUERY_CLOCK_PREFIX -> this.queryClock = maxUnsigned(this.queryClock, time);
			default -> {
				return false;
			}
		}
		return true;
	}

	private static boolean applyMemberLine(String nameAndAddress, Map<String, String> to, Map<String, String> from) {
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

	private void applyLeaveLine() {
		this.hasLeft = true;
		if (!this.rejoinAfterLeave) {
			this.aliveMembers.clear();
			this.failedMembers.clear();
			this.memberClock = 0;
			this.eventClock = 0;
			this.queryClock = 0;
		}
	}

	private static boolean isAddress(String text) {
		Matcher matcher = ADDRESS_PATTERN.matcher(text);
		if (!matcher.matches() || Addresses.literal(matcher.group(1).replaceAll("[\\[\\]]", "")) == null) {
			return false;
		}
		int port = Integer.parseInt(matcher.group(2));
		return port > 0 && port <= 65535;
	}

	private static long maxUnsigned(long known, long time) {
		return (Long.compareUnsigned(time, known) > 0) ? time : known;
	}

	private static boolean isLamportTime(String text) {
		// A number with 20 digits can exceed the unsigned 64-bit range.
		return NUMBER_PATTERN.matcher(text).matches()
				&& (text.length() < 20 || text.compareTo("18446744073709551615") <= 0);
	}

}
