package io.membership.spring.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.util.List;

import io.membership.Addresses;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.testing.TestCertificates;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Replaces a CA as the security guide describes, one member at a time. */
@Tag("ci")
class AuthorityReplacementTests {

	private static final TestCertificates OLD = TestCertificates.MEMBER;

	private static final TestCertificates NEW = TestCertificates.OTHER_AUTHORITY;

	@Test
	@Verifies({ "tls-renewed", "security-ca-replacement" })
	void membersReachEachOtherAtEveryStepAndOnlyTheLastLocksOutOldCertificates() throws IOException {
		SslBundle original = createBundle(OLD, TestCertificates.authority());
		List<SslBundle> steps = List.of(createBundle(OLD, bothAuthorities()), createBundle(NEW, bothAuthorities()),
				createBundle(NEW, TestCertificates.otherAuthority()));
		DefaultSslBundleRegistry first = new DefaultSslBundleRegistry("members", original);
		DefaultSslBundleRegistry second = new DefaultSslBundleRegistry("members", original);
		try (Cluster one = start("one", first);
				Cluster two = start("two", second);
				Cluster outdated = start("outdated", new DefaultSslBundleRegistry("members", steps.get(0)))) {
			for (SslBundle step : steps) {
				eventually(() -> assertThat(joinErrors(outdated, one)).isEmpty());
				for (DefaultSslBundleRegistry bundles : List.of(first, second)) {
					bundles.updateBundle("members", step);
					eventually(() -> assertThat(joinErrors(one, two)).isEmpty());
					eventually(() -> assertThat(joinErrors(two, one)).isEmpty());
				}
			}
			assertThat(joinErrors(outdated, one)).isNotEmpty();
			assertThat(joinErrors(two, outdated)).isNotEmpty();
		}
	}

	private static List<String> joinErrors(Cluster from, Cluster to) {
		String address = Addresses.format(to.memberlist().localMember().address());
		return List.copyOf(from.join(List.of(address), false).join().failures().values());
	}

	private static Cluster start(String name, DefaultSslBundleRegistry bundles) throws IOException {
		Cluster member = Cluster.create(ClusterConfig.of(MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			.withTransport((transport) -> transport.withTls(SslBundleEnginesTests.createEngines(bundles)))));
		member.start();
		return member;
	}

	private static InputStream bothAuthorities() {
		return new SequenceInputStream(TestCertificates.authority(), TestCertificates.otherAuthority());
	}

	private static SslBundle createBundle(TestCertificates own, InputStream authorities) throws IOException {
		return SslBundle.of(SslBundleEnginesTests.createStores(own, authorities));
	}

}
