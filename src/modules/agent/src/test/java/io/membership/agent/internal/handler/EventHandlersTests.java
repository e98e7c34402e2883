package io.membership.agent.internal.handler;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.cluster.ReceivedQuery;
import io.membership.cluster.SerfEvent;
import io.membership.internal.spi.MemberDetails;
import io.membership.testing.JavaCommand;
import io.membership.testing.Json;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestProcess;
import io.membership.testing.Verifies;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs real programs for events that were not sent by a member. */
class EventHandlersTests {

	/** A JVM needs the locale to read a path that is not ASCII. */
	private static final List<String> LOCALE = List.of("LC_ALL", "LC_CTYPE");

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final EventHandlerSettings DIRECT = new EventHandlerSettings(false, TIMEOUT, LOCALE);

	private static final EventHandlerSettings SHELL = new EventHandlerSettings(true, TIMEOUT, LOCALE);

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.membership.agent.internal.handler");

	private final List<EventHandlers> open = new ArrayList<>();

	private volatile Map<String, String> selfTags = Map.of();

	private Path out;

	@BeforeEach
	void chooseOutputFile(@TempDir Path folder) {
		this.out = folder.resolve("out");
	}

	@AfterEach
	void close() {
		this.open.forEach(EventHandlers::close);
	}

	@Test
	void aProgramReceivesTheSameInputAsFromSerf() throws IOException {
		EventHandlers handlers = handlers(DIRECT,
				"*=" + program("record '--- event' record-variables SERF_ record stdin: dump-input"));
		Map<String, String> tags = Map.of("role", "lb", "v", "2");
		ClusterMember self = member("ag-a", tags);
		ClusterMember web = member("ag-c", Map.of("role", "web"));
		handlers.clusterEvent(joined(member("ag-a", Map.of())));
		handlers.clusterEvent(joined(member("ag-b", Map.of("role", "db", "dc", "x")), web));
		this.selfTags = new TreeMap<>(tags);
		handlers.clusterEvent(members(MemberChange.UPDATED, self));
		handlers.clusterEvent(user(1, "deploy", bytes("v1")));
		handlers.clusterEvent(user(3, "nocoal", new byte[] { 0, (byte) 255, 1 }));
		handlers.clusterEvent(user(2, "deploy", bytes("payload-1")));
		handlers.clusterEvent(members(MemberChange.UPDATED, self));
		handlers.clusterEvent(members(MemberChange.FAILED, web));
		handlers.clusterEvent(members(MemberChange.REAPED, web));
		handlers.clusterEvent(members(MemberChange.LEFT, self));
		expect(serfsOwn());
	}

	@Test
	void anIpv6AddressIsAbbreviatedAsBySerf() {
		ClusterMember member = member("a", new InetSocketAddress("fd00::1", 7946), Map.of());
		assertThat(Invocation.of(joined(member), "self", Map.of()).input()).isEqualTo(bytes("a\tfd00::1\t\t\n"));
	}

	@Test
	void queriesProvideTheirNameTimeAndPayload() {
		EventHandlers handlers = handlers(DIRECT, "query:load=" + program("record-variables SERF_Q record-input"));
		handlers.clusterEvent(new SerfEvent.Query(new Question("load", bytes("how\n"))));
		expect("SERF_QUERY_LTIME=7\nSERF_QUERY_NAME=load\nhow\n");
	}

	@Test
	@Verifies("security-scripts")
	void nothingFromTheNetworkIsEverRun() throws IOException {
		assertThatHostileTextIsOnlyData(
				handlers(DIRECT, "*=" + program("record-variables '' record stdin: record-input record end.")));
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the shell property requires /bin/sh")
	@Verifies("security-scripts")
	void aShellInterpretsTheScriptButNothingFromTheNetwork() throws IOException {
		assertThatHostileTextIsOnlyData(handlers(SHELL,
				"*={ env; echo stdin:; cat; : \"$SERF_USER_EVENT\"; echo end.; } >> " + quoted(this.out.toString())));
	}

	private void assertThatHostileTextIsOnlyData(EventHandlers handlers) throws IOException {
		Path canary = this.out.resolveSibling("canary");
		List<String> bad = List.of("$(touch " + canary + ")", "`touch " + canary + "`", "; touch " + canary,
				"\ntouch " + canary, "() { :;}; touch " + canary, "& echo > " + canary, "a\u0000b", "\u001b[2J",
				"x\nLD_PRELOAD=/tmp/x");
		this.selfTags = Map.of("ld_preload", "/x", "path", "/x", "a b=c", "\n", "bash_env",
				"() { :;}; touch " + canary);
		for (String text : bad) {
			handlers.clusterEvent(user(1, text, bytes(text)));
			handlers.clusterEvent(joined(member(text, Map.of("role", text, text, text))));
		}
		eventually().until(() -> Collections.frequency(recorded(), "end.") == 2 * bad.size());
		assertThat(canary).doesNotExist();
		assertThat(Files.readString(this.out).split("end\\.\n")).hasSize(2 * bad.size())
			.allSatisfy((run) -> assertThat(run.split("stdin:\n")[0])
				.contains("SERF_TAG_LD_PRELOAD=/x", "SERF_TAG_A_B_C=\\n", "SERF_TAG_BASH_ENV=\\() {")
				.doesNotContainPattern("(?mi)^(LD_PRELOAD|BASH_ENV|PATH=/x$)")
				.doesNotContain("\u001b"))
			.filteredOn((run) -> run.contains("SERF_EVENT=member-join"))
			.hasSize(bad.size())
			.allSatisfy(
					(run) -> assertThat(run.split("stdin:\n")[1]).matches("[^\t\n]+\t127.0.0.1\t[^\t\n]+\t[^\t\n]+\n"));
	}

	@Test
	void withoutAShellAScriptIsAProgramAndItsArguments() {
		EventHandlers handlers = handlers(DIRECT,
				"user=" + program("record 'a  b' record $HOME record %PATH% record ; record \"\" record ~"));
		publish(handlers, "x");
		expect("a  b\n$HOME\n%PATH%\n;\n\n~\n");
	}

	@Test
	void theOutputOfAProgramAnswersAQueryAndItsErrorsGoToTheLog() {
		EventHandlers handlers = handlers(DIRECT, "query=" + program("print-input print-error 'bad \u001b[31m'"));
		Question question = new Question("load", bytes("0.5"));
		handlers.clusterEvent(new SerfEvent.Query(question));
		assertThat(question.answer()).isEqualTo("0.5\n");
		eventually().untilAsserted(() -> assertThat(this.log.messagesAt(Level.DEBUG))
			.anyMatch((line) -> line.startsWith("Event handler wrote: bad \\u001b[31m")));
	}

	@Test
	void aProgramThatFailsOrWritesNothingDoesNotAnswer() {
		String failing = program("print out print-error why exit 3");
		EventHandlers handlers = handlers(DIRECT, "query:fails=" + failing, "query:silent=" + program("exit 0"),
				"query=" + program("print second"));
		Question fails = new Question("fails", bytes(""));
		Question silent = new Question("silent", bytes(""));
		handlers.clusterEvent(new SerfEvent.Query(fails));
		handlers.clusterEvent(new SerfEvent.Query(silent));
		assertThat(fails.answer()).isEqualTo("second\n");
		assertThat(silent.answer()).isEqualTo("second\n");
		eventually().untilAsserted(() -> assertThat(this.log.messagesAt(Level.WARN))
			.containsExactly("Event handler failed: " + failing + ": exit code 3: why"));
	}

	@Test
	void anAnswerThatIsTooLargeIsLoggedAndNotSent() {
		String echo = program("print-input");
		EventHandlers handlers = handlers(DIRECT, "query=" + echo);
		Question tooLong = new Question("long", bytes("\n".repeat(1100)));
		Question endless = new Question("endless", bytes("\n".repeat(100_000)));
		handlers.clusterEvent(new SerfEvent.Query(tooLong));
		handlers.clusterEvent(new SerfEvent.Query(endless));
		String start = "The output of an event handler could not be sent as an answer: ";
		eventually().untilAsserted(() -> assertThat(this.log.messagesAt(Level.WARN)).containsExactlyInAnyOrder(
				start + "1100 bytes are too many (query long, handler " + echo + ")",
				start + "its output has 100000 bytes (query endless, handler " + echo + ")"));
		assertThat(tooLong.given).isNotDone();
		assertThat(endless.given).isNotDone();
	}

	@Test
	@Tag("ci")
	void aProgramThatTakesTooLongIsKilledWithItsChildProcesses() throws IOException {
		Duration timeout = Duration.ofSeconds(1);
		// a loaded machine may need longer to start the three processes
		while (!startsDescendantsWithin(timeout)) {
			timeout = timeout.multipliedBy(2);
		}
		List<String> pids = recorded().subList(0, 3);
		eventually().until(() -> pids.stream().noneMatch(EventHandlersTests::isRunning));
		String killed = "Event handler killed: " + program("record-pid spawn 2 hang") + ": it took longer than "
				+ timeout;
		// the next event is handled too, and a repeated warning is logged at DEBUG
		eventually().until(() -> this.log.messagesAt(Level.DEBUG).contains(killed));
		// earlier attempts, with other files, log that they were stopped
		assertThat(this.log.messagesAt(Level.WARN)).filteredOn((line) -> line.contains(quoted(this.out.toString())))
			.containsExactly(killed);
	}

	private boolean startsDescendantsWithin(Duration timeout) {
		this.open.forEach(EventHandlers::close);
		this.out = this.out.resolveSibling("pids-" + timeout);
		long deadline = System.nanoTime() + timeout.toNanos();
		EventHandlers handlers = handlers(new EventHandlerSettings(false, timeout, LOCALE),
				"user=" + program("record-pid spawn 2 hang"));
		inBackground(() -> publish(handlers, "x", "after"));
		eventually().until(() -> System.nanoTime() - deadline >= 0 || recorded().size() >= 3);
		return System.nanoTime() - deadline < 0;
	}

	@Test
	void closingStopsRunningProgramsAndStartsNoMore() throws IOException {
		EventHandlers handlers = handlers(DIRECT, "user=" + program("record-pid spawn 1 hang"));
		CompletableFuture<Void> delivery = inBackground(() -> publish(handlers, "running", "late"));
		eventually().until(() -> recorded().size() == 2);
		assertThat(recorded()).allMatch(EventHandlersTests::isRunning);
		handlers.close();
		handlers.close();
		result(delivery, "the delivery");
		eventually().until(() -> recorded().stream().noneMatch(EventHandlersTests::isRunning));
		assertThat(this.log.messagesAt(Level.DEBUG)).filteredOn((line) -> line.startsWith("Running")).hasSize(1);
		assertThat(this.log.messagesAt(Level.WARN))
			.map((line) -> line.replace(program("record-pid spawn 1 hang"), "script"))
			.containsExactly(
					"Stopping the event handler script, which is still running. Run long work in the background, "
							+ "and redirect its output, as in 'job > job.log 2>&1 &'",
					"Event handler skipped at shutdown: script: user:late");
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the shell property requires /bin/sh")
	void aBackgroundJobWithRedirectedOutputCanStillWriteAfterTheHandlersHaveClosed() throws IOException {
		Path hold = Files.createFile(this.out.resolveSibling("hold"));
		String job = "(while [ -e " + quoted(hold.toString()) + " ]; do sleep 0.1; done; echo output; echo error >&2)";
		EventHandlers handlers = handlers(SHELL, "user=" + job + " > " + quoted(this.out.toString()) + " 2>&1 &");
		publish(handlers, "x");
		handlers.close();
		Files.delete(hold);
		expect("output\nerror\n");
		assertThat(this.log.messagesAt(Level.WARN)).isEmpty();
	}

	@Test
	@Tag("ci")
	void theEventsOfOneHandlerAreHandledOneAtATimeInOrder() {
		publish(handlers(DIRECT, "user=" + program("record-event start sleep 50 record-event end")), "a", "b", "c",
				"d");
		expect("start a\nend a\nstart b\nend b\nstart c\nend c\nstart d\nend d\n");
	}

	@Test
	@Tag("ci")
	void theHandlersOfOneEventRunInOrder() {
		EventHandlers handlers = handlers(DIRECT, "user=" + program("sleep 200 record-event first"),
				"*=" + program("record-event second"), "user:a,user:b=" + program("record-event third"));
		publish(handlers, "a", "b");
		expect("first a\nsecond a\nthird a\nfirst b\nsecond b\nthird b\n");
	}

	@Test
	void theFirstOfSeveralHandlersAnswersAQuery() {
		EventHandlers handlers = handlers(DIRECT, "query=" + program("sleep 200 print first"),
				"query=" + program("print second"));
		Question question = new Question("load", bytes(""));
		handlers.clusterEvent(new SerfEvent.Query(question));
		assertThat(question.answer()).isEqualTo("first\n");
	}

	@Test
	void theOutputOfAProgramIsLoggedUpToALimit() {
		EventHandlers handlers = handlers(DIRECT, "user=" + program("print-input"));
		handlers.clusterEvent(user(1, "hello", bytes("hello\n\u001b[31mred")));
		eventually().untilAsserted(() -> assertThat(String.join("\n", this.log.messagesAt(Level.DEBUG)))
			.contains("Event handler wrote: hello (", "Event handler wrote: \\u001b[31mred ("));
		String numbers = IntStream.rangeClosed(1, 1000).mapToObj((i) -> i + "\n").collect(Collectors.joining());
		handlers.clusterEvent(user(2, "much", bytes(numbers)));
		eventually().untilAsserted(() -> assertThat(String.join("\n", this.log.messagesAt(Level.DEBUG)))
			.contains("Event handler wrote: 1000 (", "Omitting the first 900 lines of event handler output"));
		assertThat(this.log.messagesAt(Level.DEBUG)).noneMatch((line) -> line.startsWith("Event handler wrote: 900 "));
	}

	@Test
	void aProgramInheritsOnlyTheListedEnvironmentVariables() {
		Map<String, String> process = Map.of("PATH", "/bin", "HOME", "/home/me", "LANG", "C", "SERF_RPC_ADDR", "a:1",
				"SERF_USER_EVENT", "old", "MEMBERSHIP_ENCRYPTION_KEYS", "secret", "REGION", "north");
		ProgramEnvironment environment = new ProgramEnvironment(process, List.of("REGION", "MISSING"));
		assertThat(environment.withEventVariables(Map.of("SERF_EVENT", "user"))).isEqualTo(Map.of("PATH", "/bin",
				"HOME", "/home/me", "LANG", "C", "SERF_RPC_ADDR", "a:1", "REGION", "north", "SERF_EVENT", "user"));
	}

	@Test
	void aRunningProgramSeesOnlyTheSelectedVariables() throws Exception {
		// Windows and macOS give some variables to every process
		Path builtIn = Files.createFile(this.out.resolveSibling("built-in"));
		ProcessBuilder bare = new ProcessBuilder(
				JavaCommand.ofProgram(HandlerProgram.class, builtIn.toString(), "record-variables", ""));
		bare.environment().keySet().retainAll(LOCALE);
		assertThat(bare.start().waitFor()).isZero();
		List<String> hidden = new ArrayList<>(System.getenv().keySet());
		hidden.removeAll(variableNames(builtIn));
		hidden.removeIf((name) -> name.matches("PATH|Path|HOME|LANG|SERF_\\w+"));
		publish(handlers(DIRECT, "user=" + program("record-variables '' record end")), "x");
		eventually().until(() -> recorded().contains("end"));
		assertThat(hidden).isNotEmpty();
		assertThat(variableNames(this.out)).containsAnyOf("PATH", "Path").doesNotContainAnyElementsOf(hidden);
	}

	@Test
	@Tag("ci")
	void aProgramThatReadsNothingOrLeavesAProcessRunningBlocksNothing() {
		EventHandlers handlers = handlers(DIRECT, "user=" + program("spawn 1"));
		handlers.clusterEvent(user(1, "large", new byte[500_000]));
		publish(handlers, "small");
		eventually().untilAsserted(() -> assertThat(recorded()).hasSize(2).allMatch(EventHandlersTests::isRunning));
	}

	@Test
	void aProgramThatReadsNoneOfALargeInputIsKilledWithItsChildProcesses() {
		EventHandlers handlers = handlers(DIRECT, "user=" + program("record-pid spawn 1 hang"));
		inBackground(() -> handlers.clusterEvent(user(1, "large", new byte[500_000])));
		eventually().until(() -> recorded().size() == 2);
		result(CompletableFuture.runAsync(handlers::close), "the handlers to close");
		eventually().until(() -> recorded().stream().noneMatch(EventHandlersTests::isRunning));
	}

	@Test
	void aMissingProgramIsLoggedOnceAndDoesNotAffectTheOthers() {
		publish(handlers(DIRECT, "./no-such-program", "user=" + program("record-event got")), "a", "b");
		expect("got a\ngot b\n");
		assertThat(this.log.messagesAt(Level.WARN)).singleElement()
			.asString()
			.startsWith("Event handler cannot be started: ");
	}

	@Test
	void onlyHandlersWithAMatchingFilterRun() {
		EventHandlers handlers = handlers(DIRECT, "member-leave,user:deploy=" + program("record-event got"),
				"query=" + program("record query"), "member-join=" + program("record join"));
		handlers.clusterEvent(user(1, "other", bytes("")));
		handlers.clusterEvent(members(MemberChange.UPDATED, member("m", Map.of())));
		handlers.clusterEvent(new SerfEvent.NameConflict("m", new InetSocketAddress("127.0.0.1", 1), 1, 1, false));
		handlers.clusterEvent(user(1, "deploy", bytes("")));
		expect("got deploy\n");
	}

	private EventHandlers handlers(EventHandlerSettings settings, String... specs) {
		EventHandlers handlers = new EventHandlers("ag-a", () -> this.selfTags,
				List.of(specs).stream().map(EventHandlerSpec::parse).toList(), settings);
		this.open.add(handlers);
		return handlers;
	}

	/** Returns the script that runs {@link HandlerProgram} with the given steps. */
	private String program(String steps) {
		return JavaCommand.ofProgram(HandlerProgram.class, this.out.toString())
			.stream()
			.map(EventHandlersTests::quoted)
			.collect(Collectors.joining(" ", "", " " + steps));
	}

	private static String quoted(String argument) {
		return "'" + argument.replace("'", "'\\''") + "'";
	}

	private static CompletableFuture<Void> inBackground(Runnable task) {
		return CompletableFuture.runAsync(task, (work) -> new Thread(work).start());
	}

	private static void publish(EventHandlers handlers, String... names) {
		for (String name : names) {
			handlers.clusterEvent(user(1, name, bytes("")));
		}
	}

	private List<String> recorded() throws IOException {
		return Files.readAllLines(this.out);
	}

	private void expect(String content) {
		eventually().untilAsserted(() -> assertThat(Files.readString(this.out)).isEqualTo(content));
	}

	private static List<String> variableNames(Path file) throws IOException {
		return Files.readAllLines(file).stream().map((line) -> line.replaceFirst("(?<=.)=.*", "")).toList();
	}

	private static boolean isRunning(String pid) {
		return ProcessHandle.of(Long.parseLong(pid)).map(TestProcess::isRunning).orElse(false);
	}

	private static ConditionFactory eventually() {
		return await("the programs").ignoreExceptions();
	}

	private static String serfsOwn() throws IOException {
		try (InputStream in = Files
			.newInputStream(Path.of("../../../membership-core/src/test/resources/vectors/files.json"))) {
			return Json.asArray(Json.parseObject(new String(in.readAllBytes(), StandardCharsets.UTF_8)).get("vectors"))
				.stream()
				.map(Json::asObject)
				.filter((vector) -> "event_handler_env".equals(vector.get("name")))
				.map((vector) -> (String) Json.asObject(vector.get("decoded")).get("text"))
				.findAny()
				.orElseThrow();
		}
	}

	private static SerfEvent joined(ClusterMember... members) {
		return members(MemberChange.JOINED, members);
	}

	private static SerfEvent members(MemberChange type, ClusterMember... members) {
		return new SerfEvent.MembersChanged(type, List.of(members));
	}

	private static SerfEvent user(long time, String name, byte[] payload) {
		return new SerfEvent.User(time, name, payload, false);
	}

	private static ClusterMember member(String name, Map<String, String> tags) {
		return member(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946), tags);
	}

	private static ClusterMember member(String name, InetSocketAddress address, Map<String, String> tags) {
		return new MemberDetails(name, address, tags, MemberStatus.ALIVE, false, Instant.EPOCH, 1,
				new ProtocolVersions(1, 5, 2, 2, 5, 5), null, false, 0, false);
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	/** A query that takes answers of up to 1024 bytes. */
	private record Question(String name, byte[] payload, CompletableFuture<byte[]> given) implements ReceivedQuery {

		private Question(String name, byte[] payload) {
			this(name, payload, new CompletableFuture<>());
		}

		private String answer() {
			return new String(result(this.given, "the answer"), StandardCharsets.UTF_8);
		}

		@Override
		public long time() {
			return 7;
		}

		@Override
		public int id() {
			return 1;
		}

		@Override
		public String source() {
			return "asker";
		}

		@Override
		public Duration remaining() {
			return Duration.ofSeconds(1);
		}

		@Override
		public CompletableFuture<Void> respond(byte[] answer) {
			if (answer.length > 1024) {
				return CompletableFuture
					.failedFuture(new IllegalArgumentException(answer.length + " bytes are too many"));
			}
			this.given.complete(answer);
			return CompletableFuture.completedFuture(null);
		}

	}

}
