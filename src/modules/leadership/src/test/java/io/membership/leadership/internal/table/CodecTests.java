package io.membership.leadership.internal.table;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import io.membership.testing.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class CodecTests {

	static Stream<Command> commands() {
		return Stream.of(new Command.Open("one", 8000, 0), new Command.Renew(7), new Command.Close(8),
				new Command.Acquire(9, "reports"), new Command.Floor(3), new Command.Release(10, "Grüße", 11),
				new Command.Tick());
	}

	static Stream<byte[]> encoded() {
		return commands().map(CommandCodec::encode);
	}

	@ParameterizedTest
	@MethodSource("commands")
	void aCommandSurvivesARoundTrip(Command command) throws IOException {
		assertThat(CommandCodec.decode(CommandCodec.encode(command))).isEqualTo(command);
	}

	@MethodSource("encoded")
	@Property
	void arbitraryBytesAreDecodedAsACommandOrRejected(byte[] bytes) {
		try {
			Command command = CommandCodec.decode(bytes);
			assertThat(CommandCodec.decode(CommandCodec.encode(command))).isEqualTo(command);
			new LockTable().apply(0, command);
		}
		catch (IOException ex) {
			// refused
		}
	}

	@Test
	void namesAndDurationsThatAreTooLongAreRefused() {
		assertThatIOException()
			.isThrownBy(() -> CommandCodec
				.decode(CommandCodec.encode(new Command.Acquire(1, "x".repeat(CommandCodec.MAX_NAME_LENGTH + 1)))))
			.withMessageContaining("name length in a command: 513");
		assertThatIOException()
			.isThrownBy(() -> CommandCodec.decode(CommandCodec.encode(new Command.Open("one", Long.MAX_VALUE, 0))))
			.withMessageContaining("out of range");
	}

	@Test
	void anAnswerSurvivesARoundTrip() throws IOException {
		Answer answer = new Answer(Answer.Status.TAKEN, 42);
		assertThat(CommandCodec.decodeAnswer(CommandCodec.encode(answer))).isEqualTo(answer);
	}

	@Test
	void aTableSurvivesARoundTrip() throws IOException {
		LockTable table = new LockTable(0, 0, -10_000, List.of(), List.of());
		long one = table.apply(100, new Command.Open("one", 8000, 1000)).value();
		long two = table.apply(200, new Command.Open("two", 50, 1000)).value();
		table.apply(200, new Command.Acquire(one, "reports"));
		table.apply(200, new Command.Acquire(two, "invoices"));
		table.apply(300, new Command.Tick());
		LockTable copy = copy(table);
		assertThat(copy.sessions()).isEqualTo(table.sessions()).hasSize(1);
		assertThat(copy.locks()).isEqualTo(table.locks()).hasSize(2);
		Command next = new Command.Open("three", 1, 1);
		assertThat(copy.apply(0, next)).isEqualTo(table.apply(0, next));
	}

	static LockTable copy(LockTable table) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		TableCodec.write(table, new DataOutputStream(bytes));
		return TableCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
	}

}
