package io.membership.limits;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.Addresses;
import io.membership.MemberChange;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.SerfEvent;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** A member whose process is busy with its garbage does not blame others. */
@Tag("slow")
class GarbageCollectionTests {

	@TempDir
	private Path folder;

	private final List<String> failures = new CopyOnWriteArrayList<>();

	@Test
	void aMemberWithANearlyFullHeapAccusesNoOther() throws IOException {
		try (SmallProcess poor = new SmallProcess(this.folder, "poor", "");
				Cluster first = start("first", poor);
				Cluster second = start("second", poor)) {
			eventually(() -> assertThat(poor.alive()).containsExactly("first", "poor", "second"));
			int before = Integer.parseInt(poor.ask("accusations"));
			assertThat(Integer.parseInt(poor.ask("collect"))).as("percentage of the time for garbage")
				.isGreaterThan(30);
			assertThat(Integer.parseInt(poor.ask("accusations"))).isEqualTo(before);
			for (Cluster healthy : List.of(first, second)) {
				eventually(() -> assertThat(SmallMember.alive(healthy)).isEqualTo("first poor second"));
			}
			assertThat(this.failures).doesNotContain("first", "second");
		}
	}

	private Cluster start(String name, SmallProcess seed) throws IOException {
		Cluster started = InternalCluster.create(ClusterConfig.of(SmallMember.config(name, "")),
				NettyTransportFactory.shared());
		started.subscribe((event) -> {
			if (event instanceof SerfEvent.MembersChanged change && change.type() == MemberChange.FAILED) {
				change.members().forEach((member) -> this.failures.add(member.name()));
			}
		});
		started.start();
		eventually(() -> assertThat(
				result(started.join(List.of(Addresses.format(seed.address())), false), "the join").reached())
			.isEqualTo(1));
		return started;
	}

}
