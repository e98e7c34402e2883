package io.membership.leadership.internal.ratis;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.membership.leadership.internal.consensus.ReplicatedMachine;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

import org.springframework.util.DigestUtils;

/** Passes the log of Ratis to a {@link ReplicatedMachine}, and keeps its snapshots. */
final class RatisStateMachine extends BaseStateMachine {

	private final ReplicatedMachine machine;

	private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

	private volatile @Nullable Throwable raftLogFailure;

	RatisStateMachine(ReplicatedMachine machine) {
		this.machine = machine;
	}

	@Override
	public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
		super.initialize(server, group, raftStorage);
		this.storage.init(raftStorage);
		SingleFileSnapshotInfo snapshot = this.storage.getLatestSnapshot();
		if (snapshot == null) {
			requireNoSnapshot(raftStorage.getStorageDir().getStateMachineDir().toPath());
		}
		// Ratis installs the leader's snapshot only in a machine that it can pause
		getLifeCycle().startAndTransition(() -> loadSnapshot(snapshot), IOException.class);
	}

	/** Ratis ignores all snapshots if it cannot read a checksum file. */
	private static void requireNoSnapshot(Path directory) throws IOException {
		try (DirectoryStream<Path> checksums = Files.newDirectoryStream(directory, "*.md5")) {
			if (checksums.iterator().hasNext()) {
				throw new IOException("A snapshot or its MD5 file is damaged in " + directory);
			}
		}
	}

	/** Called after the leader has sent a snapshot. */
	@Override
	public void reinitialize() throws IOException {
		loadSnapshot(this.storage.loadLatestSnapshot());
		if (getLifeCycleState() == LifeCycle.State.PAUSED) {
			getLifeCycle().transition(LifeCycle.State.STARTING);
			getLifeCycle().transition(LifeCycle.State.RUNNING);
		}
	}

	@Override
	public void pause() {
		if (getLifeCycleState() == LifeCycle.State.RUNNING) {
			getLifeCycle().transition(LifeCycle.State.PAUSING);
			getLifeCycle().transition(LifeCycle.State.PAUSED);
		}
	}

	private void loadSnapshot(@Nullable SingleFileSnapshotInfo snapshot) throws IOException {
		if (snapshot == null) {
			return;
		}
		File file = snapshot.getFile().getPath().toFile();
		if (snapshot.getFile().getFileDigest() != null) {
			MD5FileUtil.verifySavedMD5(file, computeMd5(file.toPath()));
		}
		try (DataInputStream in = new DataInputStream(Files.newInputStream(file.toPath()))) {
			this.machine.load(in);
		}
		setLastAppliedTermIndex(snapshot.getTermIndex());
	}

	@Override
	public long takeSnapshot() throws IOException {
		TermIndex last = getLastAppliedTermIndex();
		File file = this.storage.getSnapshotFile(last.getTerm(), last.getIndex());
		Path unfinished = file.toPath().resolveSibling(file.getName() + ".tmp");
		try (FileOutputStream bytes = new FileOutputStream(unfinished.toFile());
				DataOutputStream out = new DataOutputStream(new BufferedOutputStream(bytes))) {
			this.machine.save(out);
			out.flush();
			// Ratis deletes the log up to here
			bytes.getFD().sync();
		}
		Files.move(unfinished, file.toPath(), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
		MD5Hash digest = computeMd5(file.toPath());
		MD5FileUtil.saveMD5File(file, digest);
		this.storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), last));
		return last.getIndex();
	}

	/** Ratis would map the file into memory, and Windows cannot replace a mapped file. */
	private static MD5Hash computeMd5(Path file) throws IOException {
		return MD5Hash.newInstance(DigestUtils.md5Digest(Files.readAllBytes(file)));
	}

	@Override
	public StateMachineStorage getStateMachineStorage() {
		return this.storage;
	}

	@Override
	public void notifyLeaderReady() {
		this.machine.onBecameLeader();
	}

	@Override
	public void notifyNotLeader(Collection<TransactionContext> pending) {
		this.machine.onSteppedDown();
	}

	/** Ratis closes the log, but keeps the server running. */
	@Override
	public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
		this.raftLogFailure = Objects.requireNonNullElse(this.raftLogFailure, cause);
	}

	@Nullable Throwable raftLogFailure() {
		return this.raftLogFailure;
	}

	@Override
	public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
		TransactionContext.Builder builder = TransactionContext.newBuilder()
			.setStateMachine(this)
			.setClientRequest(request);
		try {
			byte[] entry = this.machine.toLogEntry(request.getMessage().getContent().toByteArray());
			return builder.setLogData(ByteString.copyFrom(entry)).build();
		}
		catch (IOException ex) {
			TransactionContext refused = builder.build();
			refused.setException(ex);
			return refused;
		}
	}

	@Override
	public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
		LogEntryProto entry = transaction.getLogEntry();
		byte[] answer = this.machine.apply(entry.getTerm(), entry.getStateMachineLogEntry().getLogData().toByteArray());
		updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
		return CompletableFuture.completedFuture(toMessage(answer));
	}

	@Override
	public CompletableFuture<Message> query(Message request) {
		return CompletableFuture.completedFuture(toMessage(this.machine.read(request.getContent().toByteArray())));
	}

	private static Message toMessage(byte[] bytes) {
		return Message.valueOf(ByteString.copyFrom(bytes));
	}

}
