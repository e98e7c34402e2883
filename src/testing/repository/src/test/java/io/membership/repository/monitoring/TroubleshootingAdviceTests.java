package io.membership.repository.monitoring;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.cluster.EventsConfig;
import io.membership.gossip.CidrBlock;
import io.membership.gossip.MemberlistConfig;
import io.membership.simulation.LinkConditions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.membership.repository.monitoring.Deployment.addressOf;
import static io.membership.repository.monitoring.Deployment.withAdvertisedAddress;
import static io.membership.repository.monitoring.Deployment.withKeys;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows entries of the troubleshooting page from the failure to the recovery. Members 1
 * and 2 are running when the mistake is made, usually with member 3.
 */
@Tag("ci")
class TroubleshootingAdviceTests {

	private static final LinkConditions NO_UDP = LinkConditions.GOOD.withPacketsBlocked();

	private static final String UNREACHABLE = "Other members cannot reach this member at its advertised address …";

	static Stream<Entry> entries() {
		return Stream.of(
				misconfigure(withKeys(2), "… uses another encryption key", "No seed was reached yet: …",
						"No established member has admitted this one. …", "This member has not joined its cluster. …"),
				misconfigure(withKeys(), "… encrypts, but this member has no key",
						"… sends plaintext, but this member requires encryption"),
				misconfigure((config) -> config.withLabel("billing"), "… belongs to a cluster of another name"),
				misconfigure(withSeed("10.0.0.9:7946"), "There is no member at …"),
				misconfigure(withAdvertisedAddress("172.17.0.2"),
						"This member cannot be reached at the address that it advertises, …",
						"Member … has reached a cluster, but no other member has contacted it since.", UNREACHABLE),
				new Entry((it) -> {
					it.network().inbound(addressOf(3), NO_UDP);
					IntStream.of(1, 2)
						.forEach((peer) -> it.network().middleboxes().reject(addressOf(peer), addressOf(3)));
					it.start(3);
				}, (it) -> {
					it.network().inbound(addressOf(3), null);
					it.network().middleboxes().clear();
				}, UNREACHABLE),
				misconfigure(withAdvertisedAddress("127.0.0.1"), "…, which leads other members to their own machine."),
				misconfigure((config) -> config.withName("node-1"),
						"This member has withdrawn from the cluster, because its name is already in use.",
						"Another node at … claims the name of member …",
						"Reached a cluster that knows a member of the same name at another address…"),
				misconfigure((config) -> config.withMembers((members) -> members.withMax(2)),
						"… does not fit into the list of members"),
				misconfigure(
						(config) -> config.withTransport(
								(transport) -> transport.withCidrsAllowed(List.of(CidrBlock.parse("10.0.0.2/31")))),
						"… has an address outside of the allowed networks",
						"… responds, but does not list this member as alive."),
				misconfigure((config) -> config.withSeeds((seeds) -> seeds.withProvider(() -> {
					throw new IOException("DNS is down");
				})), "The seed provider '…' has failed: …"),
				misconfigure(
						(config) -> config.withNetwork(
								(network) -> network.withBindAddress(new InetSocketAddress("fd00::3", 0).getAddress())),
						"Member … has an IPv6 address, but this member is bound to IPv4 and cannot send to it."),
				misconfigure(withAdvertisedAddress("10.0.0.1"), "… tries to watch another member at this address"),
				block(NO_UDP, "… answers by TCP, but not by UDP.",
						"Member … answers by TCP but not by UDP; check the network's rules for UDP"),
				block(LinkConditions.GOOD.withStreamsBlocked(), "… answers by UDP, but not by TCP.",
						"… cannot be watched, so its crash may take seconds to detect"),
				block(NO_UDP.withStreamsBlocked(), "… does not answer, neither by TCP nor by UDP."),
				new Entry((it) -> it.member(2).faults().pause(), (it) -> it.member(2).faults().resume(),
						"… accepts the connection, but does not respond."),
				new Entry((it) -> {
					it.setQuorumSize(4);
					it.start(3);
				}, (it) -> it.start(4), "This member has had no quorum since startup: …"),
				overload((it) -> it.publishEvents(1, 2000), (events) -> events.withQueueCapacity(16),
						(events) -> events.withQueueCapacity(2000), "User event refused: … events wait to be sent"),
				overload(TroubleshootingAdviceTests::publishDuringOutage, (events) -> events,
						(events) -> events.withBuffer(2048),
						"User events did not reach this member before they were too old: … so far"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("entries")
	void theAdviceEndsTheProblem(Entry entry) throws IOException {
		String page = Files.readString(Path.of("../../docs/reference/troubleshooting.md"));
		assertThat(entry.messages()).allMatch((message) -> page.contains("| `" + message + "` |"), "is on the page");
		try (Deployment deployment = new Deployment()) {
			deployment.startAll(2);
			entry.mistake().accept(deployment);
			deployment.advanceSeconds(70);
			String evidence = String.join("\n", diagnoseMembers(deployment)) + "\n"
					+ String.join("\n", deployment.logs().sinceMark());
			entry.messages().forEach((message) -> assertThat(evidence).containsPattern(toPattern(message)));

			entry.fix().accept(deployment);
			deployment.advanceSeconds(120);
			assertThat(diagnoseMembers(deployment)).isEmpty();
			assertThat(deployment.running().values()).allSatisfy((instance) -> {
				assertThat(instance.member().alive()).hasSize(deployment.running().size());
				assertThat(instance.hasQuorum()).isTrue();
			});
		}
	}

	private static List<String> diagnoseMembers(Deployment deployment) {
		List<String> findings = new ArrayList<>();
		deployment.running()
			.values()
			.forEach((instance) -> instance.member()
				.memberlist()
				.diagnose()
				.thenAccept((diagnosis) -> diagnosis.findings().forEach((finding) -> findings.add(finding.problem()))));
		deployment.advanceSeconds(10);
		return findings;
	}

	private static String toPattern(String message) {
		return Stream.of(message.split("…")).map(Pattern::quote).collect(Collectors.joining(".*"));
	}

	private static UnaryOperator<MemberlistConfig> withSeed(String address) {
		return (config) -> config.withSeeds((seeds) -> seeds.withProvider(null).withAddresses(List.of(address)));
	}

	/** The fix is to correct the setting and restart only that member. */
	private static Entry misconfigure(UnaryOperator<MemberlistConfig> mistake, String... messages) {
		return new Entry((it) -> it.start(3, mistake), (it) -> it.restart(3), messages);
	}

	/** The fix is to open the firewall, without a restart. */
	private static Entry block(LinkConditions firewall, String... messages) {
		return new Entry((it) -> {
			it.start(3);
			it.advanceSeconds(1);
			it.network().inbound(addressOf(3), firewall);
			it.network().middleboxes().closeConnections(addressOf(3));
		}, (it) -> it.network().inbound(addressOf(3), null), messages);
	}

	/** The fix is to raise a limit, after which the same load causes no such message. */
	private static Entry overload(Consumer<Deployment> load, UnaryOperator<EventsConfig> low,
			UnaryOperator<EventsConfig> high, String message) {
		return new Entry((it) -> restartAndLoad(it, low, load), (it) -> {
			restartAndLoad(it, high, load);
			assertThat(String.join("\n", it.logs().sinceMark())).doesNotContainPattern(toPattern(message));
		}, message);
	}

	private static void restartAndLoad(Deployment deployment, UnaryOperator<EventsConfig> limits,
			Consumer<Deployment> load) {
		deployment.configure((config) -> config.withEvents(limits));
		IntStream.of(1, 2).forEach(deployment::stop);
		deployment.startAll(2);
		deployment.logs().mark();
		load.accept(deployment);
		deployment.advanceSeconds(120);
	}

	private static void publishDuringOutage(Deployment deployment) {
		deployment.isolate(2);
		deployment.publishEvents(1, 1000);
		deployment.advanceSeconds(60);
		deployment.heal();
	}

	record Entry(Consumer<Deployment> mistake, Consumer<Deployment> fix, List<String> messages) {

		Entry(Consumer<Deployment> mistake, Consumer<Deployment> fix, String... messages) {
			this(mistake, fix, List.of(messages));
		}

		@Override
		public String toString() {
			return this.messages.get(0);
		}

	}

}
