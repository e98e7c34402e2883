package io.membership.leadership.internal.session;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.consensus.ConsensusClient;
import io.membership.leadership.internal.consensus.ConsensusEngine;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.consensus.ReplicatedMachine;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import io.membership.leadership.internal.table.Session;
import io.membership.leadership.internal.table.TableCodec;
import io.membership.leadership.internal.voter.ReplicatedTable;

/** A single voter without a log, in a time that the test sets. */
public final class LocalVoter implements ConsensusEngine {

	public static final Duration LEASE = Duration.ofMillis(800);

	final AtomicLong nanos = new AtomicLong();

	final ReplicatedTable table = new ReplicatedTable(this.nanos::get, () -> 1);

	public volatile boolean reachable = true;

	/** Answers get lost, but commands arrive. */
	volatile boolean mute;

	/** How long answers are on their way. */
	volatile Duration answerTime = Duration.ZERO;

	/** Runs on the sender's thread before a command is applied. */
	public volatile Consumer<Command> beforeCommand = (command) -> {
	};

	/** A voter that began long ago. */
	public LocalVoter() {
		this.table.onBecameLeader();
		try {
			this.table.apply(1, this.table.toLogEntry(CommandCodec.encode(new Command.Tick())));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.nanos.addAndGet(Duration.ofHours(1).toNanos());
	}

	public SessionKeeper member(String name) {
		LeaseClock clock = new LeaseClock(this.nanos::get, () -> this.nanos.get() / 1_000_000, () -> 0);
		return new SessionKeeper(connection(), clock, () -> name, LEASE, Duration.ofMillis(100));
	}

	public static List<Session> readSessions(ReplicatedTable table) {
		try {
			return TableCodec.read(new DataInputStream(new ByteArrayInputStream(table.read(new byte[0])))).sessions();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public VoterConnection connection() {
		return new VoterConnection(this::connect, () -> Optional.of(new VoterGroup(new UUID(0, 0), List.of("local"))));
	}

	/** In steps, with ticks as a leader has. */
	public void advance(Duration time) throws IOException {
		for (long left = time.toMillis(); left > 0; left -= 100) {
			this.nanos.addAndGet(100_000_000);
			if (this.table.hasExpiredEntries()) {
				this.table.apply(1, this.table.toLogEntry(CommandCodec.encode(new Command.Tick())));
			}
		}
	}

	@Override
	public ConsensusClient connect(VoterGroup group) {
		return new ConsensusClient() {

			@Override
			public byte[] submit(byte[] command) throws IOException {
				check(LocalVoter.this.reachable);
				LocalVoter.this.beforeCommand.accept(CommandCodec.decode(command));
				byte[] answer = LocalVoter.this.table.apply(1, LocalVoter.this.table.toLogEntry(command));
				LocalVoter.this.nanos.addAndGet(LocalVoter.this.answerTime.toNanos());
				check(!LocalVoter.this.mute);
				return answer;
			}

			@Override
			public byte[] read(byte[] question, Consistency consistency) throws IOException {
				check(LocalVoter.this.reachable);
				return LocalVoter.this.table.read(question);
			}

			@Override
			public void close() {
			}

		};
	}

	private static void check(boolean condition) throws IOException {
		if (!condition) {
			throw new IOException("lost");
		}
	}

	@Override
	public ConsensusVoter startVoter(VoterStart start, ReplicatedMachine machine) {
		throw new UnsupportedOperationException();
	}

	@Override
	public void close() {
	}

}
