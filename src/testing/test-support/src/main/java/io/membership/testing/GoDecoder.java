package io.membership.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** The decoder of the Go memberlist in a separate process. Not thread-safe. */
public final class GoDecoder implements AutoCloseable {

	private final TestProcess process;

	private final Writer packetWriter;

	private final BufferedReader resultReader;

	private GoDecoder(TestProcess process) {
		this.process = process;
		this.packetWriter = process.input();
		this.resultReader = process.output();
	}

	/**
	 * Starts the process.
	 * @return the decoder
	 */
	public static GoDecoder start() {
		return new GoDecoder(TestProcess.startInteractive("decoder",
				GoPeerBinary.workFolder().resolve(ProcessHandle.current().pid() + "-decoder.log"),
				List.of(GoPeerBinary.path().toString(), "judge")));
	}

	/**
	 * Decodes packets.
	 * @param batch the packets, none of them empty
	 * @return a line for each packet: the messages that memberlist accepts, with their
	 * type and fields, and {@code refused} for each part that it does not
	 */
	public List<String> decode(List<byte[]> batch) {
		try {
			for (byte[] packet : batch) {
				this.packetWriter.write(HexFormat.of().formatHex(packet) + "\n");
			}
			this.packetWriter.write("\n");
			this.packetWriter.flush();
			List<String> lines = new ArrayList<>(batch.size());
			while (lines.size() < batch.size()) {
				String line = this.resultReader.readLine();
				if (line == null) {
					throw new IllegalStateException("The Go decoder has ended. " + this.process.describeLog());
				}
				lines.add(line);
			}
			return lines;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.process.allowExit();
		try {
			this.packetWriter.close();
		}
		catch (IOException ex) {
			// the process has ended already
		}
		this.process.awaitExit();
	}

}
