package io.membership.spring.internal.actuate;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.ReceivedQuery;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.QueryTimeoutException;
import io.membership.spring.UnknownMemberException;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberFailedEvent;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.spring.event.MemberLeftEvent;
import io.membership.spring.event.MemberReapedEvent;
import io.membership.spring.event.MemberRecoveredEvent;
import io.membership.spring.event.MemberSuspectedEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Brings a peer into each status, and checks everything that an application or an
 * operator can then see or do. The expected values are in {@link #TRANSITIONS} and
 * {@link Listing}.
 */
class MemberStatusTests {

	/**
	 * The {@linkplain #perform steps} that follow the peer's join, and their result.
	 * <ul>
	 * <li>Events: those of the last step, with the status of their member. An update also
	 * has that of the previous member, and "!" marks a confirmed failure.</li>
	 * <li>Since: whether the last step sets the member's {@code since}.</li>
	 * <li>Ask: the outcome of a call to the peer, with Serf's protocol.</li>
	 * <li>The last three columns: the health detail {@code clusterState} in each
	 * {@link Topology}. "*" marks a state that is due to the local health score, which a
	 * missed probe raises unless a third member also misses the peer.</li>
	 * </ul>
	 */
	private static final String TRANSITIONS = """
			steps                        | protocol   | events                                        | status  | since | ask     | with other | only peer | only seed
			join                         | both       | Joined(alive)                                 | alive   | set   | answer  | OK         | OK        | OK
			update                       | both       | Updated(alive>alive)                          | alive   | kept  | answer  | OK         | OK        | OK
			disconnect                   | both       | Suspected(suspect)                            | suspect | set   | timeout | DEGRADED   | DEGRADED  | DEGRADED
			disconnect recover           | both       | Recovered(alive)                              | alive   | set   | answer  | OK         | OK        | OK
			disconnect recover-updated   | both       | Recovered(alive) Updated(alive>alive)         | alive   | set   | answer  | OK         | OK        | OK
			disconnect recover update    | both       | Updated(alive>alive)                          | alive   | kept  | answer  | OK         | OK        | OK

			announce                     | serf       | Updated(alive>leaving)                        | leaving | kept  | answer  | OK         | OK        | OK
			announce update              | serf       | Updated(leaving>leaving)                      | leaving | kept  | answer  | OK         | OK        | OK
			announce disconnect          | serf       | Suspected(leaving)                            | leaving | set   | timeout | OK         | DEGRADED* | DEGRADED*
			announce disconnect recover  | serf       | Recovered(leaving)                            | leaving | set   | answer  | OK         | OK        | OK
			disconnect force             | serf       | Updated(suspect>leaving)                      | leaving | kept  | timeout | OK         | DEGRADED* | DEGRADED*
			withdraw                     | serf       | Updated(alive>leaving) Updated(leaving>alive) | alive   | kept  | answer  | OK         | OK        | OK

			disconnect fail              | both       | Failed(failed)                                | failed  | set   | failed  | DEGRADED   | ISOLATED  | ISOLATED
			crash                        | both       | Failed(failed!)                               | failed! | set   | failed  | DEGRADED   | ISOLATED  | ISOLATED
			withdraw crash               | serf       | Failed(failed!)                               | failed! | set   | failed  | DEGRADED   | ISOLATED  | ISOLATED

			stop                         | memberlist | Left(left)                                    | left    | set   | -       | OK         | OK        | ISOLATED
			stop-unannounced             | serf       | Left(left)                                    | left    | set   | left    | OK         | OK        | ISOLATED
			announce stop                | serf       | Left(left)                                    | left    | set   | left    | OK         | OK        | ISOLATED
			announce crash               | serf       | Left(left)                                    | left    | set   | left    | OK         | OK        | ISOLATED
			announce disconnect fail     | serf       | Left(left)                                    | left    | set   | left    | OK         | DEGRADED* | ISOLATED
			crash delete-unpruned        | serf       | Left(left)                                    | left    | kept  | left    | OK         | OK        | ISOLATED
			stop delete-unpruned         | serf       | -                                             | left    | kept  | left    | OK         | OK        | ISOLATED

			crash delete                 | serf       | Left(left) Reaped(left)                       | unknown | -     | unknown | OK         | OK        | ISOLATED
			stop delete                  | serf       | Reaped(left)                                  | unknown | -     | unknown | OK         | OK        | ISOLATED
			crash forget                 | serf       | Reaped(failed!)                               | unknown | -     | unknown | OK         | OK        | ISOLATED
			crash expire                 | serf       | Reaped(failed!)                               | unknown | -     | unknown | OK         | OK        | ISOLATED
			stop expire                  | serf       | Reaped(left)                                  | unknown | -     | unknown | OK         | OK        | ISOLATED
			crash delete-unpruned expire | serf       | Reaped(left)                                  | unknown | -     | unknown | OK         | OK        | ISOLATED
			crash delete                 | memberlist | -                                             | unknown | -     | -       | OK         | OK        | ISOLATED
			stop delete-unpruned         | memberlist | -                                             | unknown | -     | -       | OK         | OK        | ISOLATED
			crash expire                 | memberlist | -                                             | unknown | -     | -       | OK         | OK        | ISOLATED
			stop expire                  | memberlist | -                                             | unknown | -     | -       | OK         | OK        | ISOLATED

			disconnect fail reconnect    | both       | Joined(alive)                                 | alive   | set   | answer  | OK         | OK        | OK
			crash restart                | both       | Joined(alive)                                 | alive   | set   | answer  | OK         | OK        | OK
			stop restart                 | both       | Joined(alive)                                 | alive   | set   | answer  | OK         | OK        | OK
			quick-restart                | both       | Failed(failed!) Joined(alive)                 | alive   | set   | answer  | OK         | OK        | OK
			stop restart update          | both       | Updated(alive>alive)                          | alive   | kept  | answer  | OK         | OK        | OK
			crash forget restart         | both       | Joined(alive)                                 | alive   | set   | answer  | OK         | OK        | OK
			crash delete restart         | both       | Joined(alive)                                 | alive   | set   | answer  | OK         | OK        | OK
			stop delete restart          | both       | Joined(alive)                                 | alive   | set   | answer  | OK         | OK        | OK
			crash forget force restart   | serf       | Joined(leaving) Updated(leaving>alive)        | alive   | set   | answer  | OK         | OK        | OK
			""";

	private static final Duration FAILED_RETENTION = Duration.ofSeconds(60);

	private static final Duration LEFT_RETENTION = Duration.ofSeconds(90);

	private static final Duration MEMBERLIST_RETENTION = Duration.ofSeconds(75);

	private static final List<String> STATUSES = List.of("alive", "suspect", "leaving", "failed", "left");

	private static final Map<String, String> WORKER = Map.of("tier", "worker");

	/** Long enough for a message to arrive, and too short for a suspicion to end. */
	private static final Duration MOMENT = Duration.ofMillis(100);

	private static final Duration LIMIT = Duration.ofMinutes(2);

	private final List<MemberEvent> events = new ArrayList<>();

	/** A peer that returns from a partition can spread its suspicion of the other one. */
	private final List<MemberEvent> eventsOfOther = new ArrayList<>();

	private final List<Instant> eventTimes = new ArrayList<>();

	private int suspicionMultiplier = 4;

	private boolean serf;

	private boolean updated;

	private SimulatedCluster cluster;

	private SimulatedMember self;

	private SimulatedMember peer;

	/** The members that stay alive, including the local one. */
	private List<String> bystanders;

	private SimulatedApplication application;

	static Stream<Arguments> everyViewOfAPeerMatchesItsStatus() {
		return rowsIn(Topology.WITH_OTHER);
	}

	static Stream<Arguments> everyViewOfTheOnlyPeerMatchesItsStatus() {
		return rowsIn(Topology.ONLY_PEER, Topology.ONLY_SEED);
	}

	private static Stream<Arguments> rowsIn(Topology... topologies) {
		return TRANSITIONS.lines()
			.skip(1)
			.filter((line) -> !line.isBlank())
			.map(Row::parse)
			.flatMap((row) -> Stream.of(Protocol.values())
				.filter(row::appliesTo)
				.flatMap((protocol) -> Stream.of(topologies).map((topology) -> Arguments.of(row, protocol, topology))));
	}

	@ParameterizedTest(name = "{0}: {1}, {2}")
	@MethodSource
	void everyViewOfAPeerMatchesItsStatus(Row row, Protocol protocol, Topology topology) {
		assertEveryView(row, protocol, topology);
	}

	@ParameterizedTest(name = "{0}: {1}, {2}")
	@MethodSource
	@Tag("ci")
	void everyViewOfTheOnlyPeerMatchesItsStatus(Row row, Protocol protocol, Topology topology) {
		assertEveryView(row, protocol, topology);
	}

	private void assertEveryView(Row row, Protocol protocol, Topology topology) {
		start(protocol, topology);
		int earlierEvents = 0;
		for (String step : row.steps()) {
			earlierEvents = step.equals("join") ? 0 : this.events.size();
			perform(step);
		}
		assertEvents(row, earlierEvents);
		assertTemplateLists(row);
		assertEndpointMember(row);
		assertEndpointLists(row);
		assertMeters(row);
		assertHealth(row, topology);
		assertCalls(row);
		assertRemoval(row, topology);
	}

	@ParameterizedTest
	@EnumSource
	void anOutdatedMemberDoesNotBringBackAPeerThatWasJustRemoved(Protocol protocol) {
		start(protocol, Topology.WITH_OTHER);
		SimulatedMember outdated = this.cluster.member("other");
		outdated.faults().pause();
		this.cluster.partition(this.self);
		awaitEvent(MemberSuspectedEvent.class);
		perform("fail");
		// Longer than members gossip to a failed one
		this.cluster.advance(Duration.ofSeconds(35));
		perform("delete");
		int earlierEvents = this.events.size();
		this.cluster.partition(this.peer);
		outdated.faults().resume();
		assertThat(this.cluster.await(outdated.join(this.self)).reached()).isOne();
		this.cluster.advance(MOMENT);
		assertThat(this.events).hasSize(earlierEvents);
		assertThat(this.application.template().member("peer")).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void aPeerThatIsDroppedFromAFullListIsReaped(Protocol protocol) {
		SimulatedCluster.Builder builder = SimulatedCluster.of(0);
		this.cluster = ((protocol == Protocol.SERF) ? builder : builder.memberlist()).start();
		// Only a peer that has not been probed yet can be dropped.
		this.self = this.cluster.create("self", this.cluster.simulation().nextAddress(),
				(config) -> config.withMemberlist((gossip) -> gossip.withMembers((members) -> members.withMax(2))
					.withProbe((probe) -> probe.withInterval(Duration.ofMinutes(10)))));
		this.application = new SimulatedApplication(this.cluster,
				(protocol == Protocol.SERF) ? this.self.cluster() : this.self.memberlist(), this.events::add);
		this.self.start();
		this.peer = this.cluster.start("peer");
		SimulatedMember other = this.cluster.start("other");
		this.peer.join(this.self);
		this.cluster.await("the join", () -> this.self.statusOf("peer") != null, LIMIT);
		this.cluster.partition(this.peer);
		other.join(this.self);
		// Later, gossip can bring the peer back in place of the other one.
		this.cluster.await("the second join",
				() -> this.events.stream().anyMatch((event) -> event.getMember().name().equals("other")), LIMIT);
		assertThat(this.events).filteredOn((event) -> event.getMember().name().equals("peer"))
			.hasExactlyElementsOfTypes(MemberJoinedEvent.class, MemberReapedEvent.class);
		assertThat(names(this.application.template().members())).containsExactly("other", "self");
	}

	@Test
	void aSilentPeerStaysLeavingBeyondTheLeaveTimeout() {
		this.suspicionMultiplier = 10;
		start(Protocol.SERF, Topology.ONLY_PEER);
		perform("disconnect");
		perform("force");
		awaitEvent(MemberLeftEvent.class);
	}

	@Test
	void aLeavingPeerThatAnotherMemberListsAsLeftStillCausesALeftEvent() {
		start(Protocol.SERF, Topology.WITH_OTHER);
		this.cluster.partition(this.peer);
		perform("force");
		this.self.faults().pause();
		this.cluster.partition(this.self, this.peer);
		// Longer than members gossip about the departure
		this.cluster.advance(Duration.ofSeconds(60));
		// The local member will learn of this later intent only by push/pull.
		this.cluster.member("other").cluster().forceLeave("peer", false);
		this.cluster.partition(this.peer);
		this.self.faults().resume();
		this.cluster.member("other").join(this.self);
		awaitEvent(MemberSuspectedEvent.class);
		awaitEvent(MemberLeftEvent.class);
	}

	@Test
	void theLocalMemberIsUpWhileItIsLeavingAndOutOfServiceOnceItHasLeft() {
		start(Protocol.SERF, Topology.ONLY_PEER);
		assertLocalMember("alive", Status.UP, ClusterCondition.OK);
		this.self.cluster().announceLeave();
		assertLocalMember("leaving", Status.UP, ClusterCondition.OK);
		this.self.cluster().leave();
		assertLocalMember("left", Status.OUT_OF_SERVICE, ClusterCondition.LEFT);
	}

	private void assertLocalMember(String status, Status health, ClusterCondition condition) {
		settle();
		assertThat(describe(this.application.template().self())).isEqualTo(status);
		assertThat(this.application.readCluster(null, null).at("/self/status").asString()).isEqualTo(status);
		assertThat(this.application.readMember("self").propertyNames()).doesNotContain("rttMillis", "failureConfirmed");
		assertThat(this.application.endpoint().remove(null, "self").getStatus()).isEqualTo(409);
		assertThat(this.application.health().getStatus()).isEqualTo(health);
		assertThat(this.application.health().getDetails()).containsEntry("clusterState", condition)
			.containsEntry("memberState", status);
	}

	@AfterEach
	void closeApplication() {
		if (this.application != null) {
			this.application.close();
		}
	}

	private void start(Protocol protocol, Topology topology) {
		this.serf = protocol == Protocol.SERF;
		SimulatedCluster.Builder builder = SimulatedCluster.of(0)
			.settings((config) -> config.withTags(WORKER)
				.withMembers((members) -> members.withReconnectTimeout(FAILED_RETENTION)
					.withTombstoneTimeout(LEFT_RETENTION))
				.withMemberlist((gossip) -> gossip
					.withMembers((members) -> members.withDeadMemberRetention(MEMBERLIST_RETENTION))
					.withSuspicion((suspicion) -> suspicion.withMultiplier(this.suspicionMultiplier))));
		this.cluster = (this.serf ? builder : builder.memberlist()).start();
		this.peer = this.cluster.start("peer");
		List<String> seeds = (topology == Topology.ONLY_SEED) ? List.of(this.peer.joinAddress()) : List.of();
		this.self = this.cluster.create("self", this.cluster.simulation().nextAddress(),
				(config) -> config.withTags(Map.of("tier", "web"))
					.withMemberlist((gossip) -> gossip.withSeeds((join) -> join.withAddresses(seeds))));
		this.application = new SimulatedApplication(this.cluster,
				this.serf ? this.self.cluster() : this.self.memberlist(), (event) -> {
					if (event.getMember().name().equals("other")) {
						this.eventsOfOther.add(event);
					}
					if (event.getMember().name().equals("peer")) {
						this.events.add(event);
						this.eventTimes.add(this.application.now());
					}
				});
		this.self.start();
		this.bystanders = (topology == Topology.WITH_OTHER) ? List.of("other", "self") : List.of("self");
		if (topology == Topology.WITH_OTHER) {
			this.cluster.start("other").join(this.self);
		}
		this.peer.join(this.self);
		settle();
	}

	private void perform(String step) {
		switch (step) {
			case "join" -> assertThat(this.events).isNotEmpty();
			case "update" -> update();
			case "disconnect" -> {
				this.cluster.partition(this.peer);
				awaitEvent(MemberSuspectedEvent.class);
			}
			case "recover", "reconnect" -> {
				this.cluster.heal();
				awaitEvent(step.equals("recover") ? MemberRecoveredEvent.class : MemberJoinedEvent.class);
			}
			case "recover-updated" -> {
				update();
				this.cluster.heal();
			}
			case "fail" -> awaitEvent(MemberFailedEvent.class, MemberLeftEvent.class);
			case "announce" -> this.peer.cluster().announceLeave();
			// The local member announces the leave on the peer's behalf.
			case "force" -> this.self.cluster().forceLeave("peer", false);
			case "withdraw" -> {
				// A running peer does not stay leaving if someone else announced its
				// leave.
				this.self.cluster().forceLeave("peer", true);
				awaitEvent(MemberUpdatedEvent.class);
				awaitEvent(MemberUpdatedEvent.class);
			}
			case "crash" -> this.peer.crash();
			case "stop" -> this.peer.stop();
			case "stop-unannounced" -> {
				// Only the gossip layer says goodbye, as if Serf's intent had been lost.
				this.cluster.await(this.peer.cluster().memberlist().leave(LIMIT));
				this.peer.crash();
			}
			case "restart" -> this.peer.restart();
			case "quick-restart" -> {
				this.peer.crash();
				this.peer.restart();
			}
			case "delete" -> assertThat(this.application.endpoint().remove(null, "peer").getStatus()).isEqualTo(204);
			case "delete-unpruned" ->
				assertThat(this.application.endpoint().removeNamed("peer", false).getStatus()).isEqualTo(204);
			case "forget" -> assertThat(this.application.membership().forget("peer")).isCompletedWithValue(true);
			case "expire" -> expire();
			default -> throw new IllegalArgumentException("Unknown step '" + step + "'");
		}
		if (step.equals("disconnect") || step.equals("force")) {
			this.cluster.advance(MOMENT);
		}
		else {
			settle();
		}
	}

	private void update() {
		this.updated = true;
		if (this.serf) {
			this.peer.setTags(expectedTags());
		}
		else {
			this.peer.memberlist().updateMetadata("2".getBytes(StandardCharsets.UTF_8));
		}
	}

	/** Waits for the end of the retention time, until which the peer must stay listed. */
	private void expire() {
		ClusterMember member = this.application.template().member("peer").orElseThrow();
		Duration retention = this.serf ? Listing.valueOf(member.status().name()).retention : MEMBERLIST_RETENTION;
		this.cluster.advance(Duration.between(this.application.now(), member.since().plus(retention)));
		assertThat(this.application.template().member("peer")).isPresent();
		this.cluster.advance(this.serf ? this.self.cluster().config().members().reapInterval() : Duration.ZERO);
	}

	/** Lets an update spread, and successful probes lower the local health score. */
	private void settle() {
		this.cluster.advance(Duration.ofSeconds(10));
	}

	private void awaitEvent(Class<?>... types) {
		int next = this.events.size();
		this.cluster.await("the next event", () -> this.events.size() > next, LIMIT);
		assertThat(this.events.get(next)).isInstanceOfAny(types);
	}

	private void assertEvents(Row row, int earlierEvents) {
		assertThat(this.events.stream().skip(earlierEvents).map(MemberStatusTests::describe))
			.containsExactlyElementsOf(row.events());
		for (int i = 0; i < this.events.size(); i++) {
			MemberEvent event = this.events.get(i);
			assertThat(event.getMember().address()).isEqualTo(this.peer.address());
			if (event instanceof MemberUpdatedEvent update) {
				assertThat(update.getPreviousMember()).isSameAs(this.events.get(i - 1).getMember());
			}
			if (event instanceof MemberFailedEvent failure) {
				assertThat(failure.isConfirmed()).isEqualTo(failure.getMember().failureConfirmed());
			}
		}
		ClusterMember latest = this.events.get(this.events.size() - 1).getMember();
		assertThat(latest.tags()).isEqualTo(expectedTags());
		if (row.since().equals("set")) {
			Instant received = this.eventTimes.get(earlierEvents);
			assertThat(latest.since()).isBetween(received.minus(MOMENT), received);
		}
		else if (row.since().equals("kept")) {
			assertThat(latest.since()).isEqualTo(this.events.get(earlierEvents - 1).getMember().since());
		}
	}

	private void assertTemplateLists(Row row) {
		ClusterTemplate template = this.application.template();
		Listing listing = row.listing();
		assertThat(template.self().name()).isEqualTo("self");
		assertThat(names(template.members())).isEqualTo(bystandersAndPeerIf(listing.inMembers));
		assertThat(names(template.members(WORKER))).isEqualTo(workersAndPeerIf(listing.inMembers));
		assertThat(names(template.allMembers())).isEqualTo(bystandersAndPeerIf(listing.inAllMembers));
		assertThat(template.member("peer").isPresent()).isEqualTo(listing.inAllMembers);
		assertThat(Stream.of(template.members(), template.allMembers(), template.member("peer").stream().toList())
			.flatMap(List::stream)
			.filter((member) -> member.name().equals("peer"))).allSatisfy((member) -> {
				assertThat(describe(member)).isEqualTo(row.status());
				assertThat(member.isPresent()).isEqualTo(listing.present);
				assertThat(member.address()).isEqualTo(this.peer.address());
				assertThat(member.tags()).isEqualTo(expectedTags());
				assertThat(member.since()).isEqualTo(expectedSince());
			});
	}

	private void assertEndpointMember(Row row) {
		Listing listing = row.listing();
		assertThat(this.application.endpoint().cluster(null, null, null, "peer").getStatus())
			.isEqualTo(listing.readStatus);
		if (!listing.inAllMembers) {
			return;
		}
		Map<String, Object> expected = new HashMap<>(Map.of("name", "peer", "address", this.peer.joinAddress(),
				"status", listing.text(), "since", expectedSince().toString()));
		expected.putAll(this.serf ? Map.of("tags", expectedTags())
				: Map.of("metadata", this.updated ? "2" : "", "metadataEncoding", "text"));
		if (listing.hasFailureConfirmed) {
			expected.put("failureConfirmed", row.status().endsWith("!"));
		}
		if (this.serf && listing.retention != null) {
			expected.put("reapAt", expectedSince().plus(listing.retention).toString());
		}
		ObjectNode member = (ObjectNode) this.application.readMember("peer");
		JsonNode protocol = member.remove("protocol");
		assertThat(protocol.propertyNames()).containsExactlyInAnyOrderElementsOf(
				this.serf ? List.of("gossipVersion", "serfVersion", "incarnation", "statusTime")
						: List.of("gossipVersion", "incarnation"));
		assertThat(this.application.readCluster(null, null).get("members").values()).contains(member);
		assertThat(member.remove("rttMillis") != null).as("has rttMillis").isEqualTo(this.serf && listing.present);
		assertThat(member).isEqualTo(SimulatedApplication.toJson(expected));
	}

	private void assertEndpointLists(Row row) {
		Listing listing = row.listing();
		JsonNode all = this.application.readCluster(null, null);
		assertThat(all.at("/self/status").asString()).isEqualTo("alive");
		assertListed(all, bystandersAndPeerIf(listing.inAllMembers), listing);
		assertListed(this.application.readCluster(STATUSES, null), bystandersAndPeerIf(listing.inAllMembers), listing);
		for (String status : STATUSES) {
			boolean matches = status.equals(listing.text());
			List<String> peerOnly = matches ? List.of("peer") : List.of();
			assertListed(this.application.readCluster(List.of(status), null),
					status.equals("alive") ? bystandersAndPeerIf(matches) : peerOnly, listing);
		}
		if (this.serf) {
			assertListed(this.application.readCluster(null, List.of("tier=worker")),
					workersAndPeerIf(listing.inAllMembers), listing);
		}
	}

	private void assertListed(JsonNode response, List<String> names, Listing listing) {
		assertThat(response.get("members").values()).map((member) -> member.get("name").asString()).isEqualTo(names);
		assertThat(response.get("counts")).isEqualTo(SimulatedApplication.toJson(countByStatus(names, listing)));
	}

	private void assertMeters(Row row) {
		assertThat(this.application.readMeters("membership.members", "status")).isEqualTo(expectedCounts(row));
		// The local member's own join is not counted.
		Map<String, Integer> expected = new HashMap<>(
				Map.of("joined", 0, "updated", 0, "suspected", 0, "recovered", 0, "left", 0, "failed", 0, "reaped", 0));
		Stream.concat(this.events.stream(), this.eventsOfOther.stream())
			.forEach((event) -> expected.merge(typeOf(event).toLowerCase(Locale.ROOT), 1, Integer::sum));
		assertThat(this.application.readMeters("membership.member.events", "event")).isEqualTo(expected);
	}

	private void assertHealth(Row row, Topology topology) {
		Health health = this.application.health();
		String state = row.health().get(topology.ordinal());
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails().get("clusterState")).hasToString(state.replace("*", ""));
		if (topology == Topology.WITH_OTHER || state.endsWith("*")) {
			assertThat((int) health.getDetails().get("healthScore") > 0).as("has a health score")
				.isEqualTo(state.endsWith("*"));
		}
		Map<String, Integer> counts = expectedCounts(row);
		assertThat(health.getDetails()).containsEntry("alive", counts.get("alive"))
			.containsEntry("suspect", counts.get("suspect"))
			.containsEntry("failed", counts.get("failed"));
		assertThat(health.getDetails().get("left")).isEqualTo(this.serf ? counts.get("left") : null);
		assertThat(health.getDetails().get("memberState")).isEqualTo(this.serf ? "alive" : null);
	}

	/** The peer answers last, so a query has its answer only if it waits for it. */
	private void assertCalls(Row row) {
		ClusterTemplate template = this.application.template();
		if (!this.serf) {
			assertThatIllegalStateException().isThrownBy(() -> template.ask("peer", "name").answerAsync(String.class))
				.withMessageContaining("membership.protocol=memberlist");
			return;
		}
		List<ReceivedQuery> received = new ArrayList<>();
		this.cluster.members().forEach((member) -> member.onQuery((query) -> respond(query, member)));
		this.peer.onQuery(received::add);
		Duration timeout = MOMENT.multipliedBy(5);
		CompletableFuture<String> ask = template.ask("peer", "name").timeout(timeout).answerAsync(String.class);
		CompletableFuture<Map<String, String>> query = template.query("name")
			.tags(WORKER)
			.timeout(timeout)
			.answersAsync(String.class);
		this.cluster.advance(MOMENT);
		assertThat(!query.isDone()).as("the query waits for the peer").isEqualTo(row.listing().present);
		assertThat(!ask.isDone()).as("the call waits for the peer").isEqualTo(row.listing().present);
		received.forEach((each) -> respond(each, this.peer));
		this.cluster.advance(timeout);
		assertThat(List.copyOf(query.getNow(null).values())).isEqualTo(workersAndPeerIf(row.ask().equals("answer")));
		Throwable failure = ask.handle((answer, ex) -> (ex != null) ? ex.getCause() : null).getNow(null);
		switch (row.ask()) {
			case "answer" -> assertThat(ask).isCompletedWithValue("peer");
			case "timeout" -> assertThat(failure).isInstanceOf(QueryTimeoutException.class);
			default -> assertThat(failure).isInstanceOf(UnknownMemberException.class).hasMessageEndingWith(row.ask());
		}
	}

	private void assertRemoval(Row row, Topology topology) {
		Listing listing = row.listing();
		int earlierEvents = this.events.size();
		assertThat(this.application.endpoint().remove(true, "peer").getStatus()).isEqualTo(listing.deleteStatus);
		this.cluster.advance(MOMENT);
		if (listing.deleteStatus == 204) {
			assertThat(names(this.application.template().allMembers())).isEqualTo(this.bystanders);
			assertThat(this.application.endpoint().remove(null, "peer").getStatus()).isEqualTo(404);
			if (topology == Topology.WITH_OTHER) {
				assertThat(this.cluster.member("other").statusOf("peer")).as("the status on the other member")
					.isEqualTo(this.serf ? null : MemberStatus.valueOf(listing.name()));
			}
		}
		else {
			assertThat(this.application.endpoint().removeNamed("peer", false).getStatus())
				.isEqualTo(listing.deleteStatus);
			assertThat(this.application.membership().forget("peer")).isCompletedWithValue(false);
			this.cluster.advance(MOMENT);
			assertThat(this.events).hasSize(earlierEvents);
			assertTemplateLists(row);
		}
	}

	private Map<String, String> expectedTags() {
		if (!this.serf) {
			return Map.of();
		}
		return this.updated ? Map.of("tier", "worker", "version", "2") : WORKER;
	}

	/** Returns the time in the latest event, which {@link #assertEvents} has checked. */
	private Instant expectedSince() {
		return this.events.get(this.events.size() - 1).getMember().since();
	}

	private Map<String, Integer> expectedCounts(Row row) {
		return countByStatus(bystandersAndPeerIf(row.listing().inAllMembers), row.listing());
	}

	private List<String> bystandersAndPeerIf(boolean withPeer) {
		return Stream.concat(this.bystanders.stream(), withPeer ? Stream.of("peer") : Stream.empty()).sorted().toList();
	}

	private List<String> workersAndPeerIf(boolean withPeer) {
		return bystandersAndPeerIf(withPeer).stream().filter((name) -> this.serf && !name.equals("self")).toList();
	}

	private static Map<String, Integer> countByStatus(List<String> names, Listing peer) {
		Map<String, Integer> counts = STATUSES.stream().collect(Collectors.toMap((status) -> status, (status) -> 0));
		names.forEach((name) -> counts.merge(name.equals("peer") ? peer.text() : "alive", 1, Integer::sum));
		return counts;
	}

	private static void respond(ReceivedQuery query, SimulatedMember member) {
		query.respond(member.name().getBytes(StandardCharsets.UTF_8));
	}

	private static List<String> names(List<ClusterMember> members) {
		return members.stream().map(ClusterMember::name).toList();
	}

	private static String typeOf(MemberEvent event) {
		return event.getClass().getSimpleName().replaceAll("Member|Event", "");
	}

	private static String describe(MemberEvent event) {
		String previous = (event instanceof MemberUpdatedEvent update) ? describe(update.getPreviousMember()) + ">"
				: "";
		return typeOf(event) + "(" + previous + describe(event.getMember()) + ")";
	}

	private static String describe(ClusterMember member) {
		return member.status().name().toLowerCase(Locale.ROOT) + (member.failureConfirmed() ? "!" : "");
	}

	/**
	 * What follows from a status, regardless of how the peer got there. With Serf's
	 * protocol, a present member has {@code rttMillis}, and one with a retention time has
	 * {@code reapAt}.
	 */
	enum Listing {

		// @formatter:off
		//       members()  allMembers()  isPresent()  GET  DELETE  failureConfirmed  retention
		ALIVE   (true,      true,         true,        200, 409,    false,            null),
		SUSPECT (true,      true,         true,        200, 409,    false,            null),
		LEAVING (false,     true,         true,        200, 409,    false,            null),
		FAILED  (false,     true,         false,       200, 204,    true,             FAILED_RETENTION),
		LEFT    (false,     true,         false,       200, 204,    false,            LEFT_RETENTION),
		UNKNOWN (false,     false,        false,       404, 404,    false,            null);
		// @formatter:on

		final boolean inMembers;

		final boolean inAllMembers;

		final boolean present;

		final int readStatus;

		final int deleteStatus;

		final boolean hasFailureConfirmed;

		final Duration retention;

		Listing(boolean inMembers, boolean inAllMembers, boolean present, int readStatus, int deleteStatus,
				boolean hasFailureConfirmed, Duration retention) {
			this.inMembers = inMembers;
			this.inAllMembers = inAllMembers;
			this.present = present;
			this.readStatus = readStatus;
			this.deleteStatus = deleteStatus;
			this.hasFailureConfirmed = hasFailureConfirmed;
			this.retention = retention;
		}

		String text() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	enum Protocol {

		SERF, MEMBERLIST

	}

	enum Topology {

		/** A third member stays alive. */
		WITH_OTHER,

		/** The peer is the only other member. */
		ONLY_PEER,

		/** The peer is the only other member, and a seed of the local one. */
		ONLY_SEED

	}

	/** A row of {@link #TRANSITIONS}. */
	record Row(List<String> steps, String protocol, List<String> events, String status, String since, String ask,
			List<String> health) {

		static Row parse(String line) {
			List<String> cells = List.of(line.split("\\s*\\|\\s*"));
			return new Row(words(cells.get(0)), cells.get(1), words(cells.get(2)), cells.get(3), cells.get(4),
					cells.get(5), cells.subList(6, 9));
		}

		private static List<String> words(String cell) {
			return cell.equals("-") ? List.of() : List.of(cell.split(" "));
		}

		boolean appliesTo(Protocol protocol) {
			return this.protocol.equals("both") || Protocol.valueOf(this.protocol.toUpperCase(Locale.ROOT)) == protocol;
		}

		Listing listing() {
			return Listing.valueOf(this.status.replace("!", "").toUpperCase(Locale.ROOT));
		}

		@Override
		public String toString() {
			return String.join(", ", this.steps);
		}

	}

}
