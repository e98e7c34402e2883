package io.membership.spring.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.BroadcastDelegate;
import io.membership.gossip.Delegates;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.MemberlistFixture;
import io.membership.gossip.MetadataDelegate;
import io.membership.gossip.UserDelegate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class CompositeDelegatesTests {

	private final Member member = MemberlistFixture.member("a", MemberStatus.ALIVE);

	private final List<String> told = new ArrayList<>();

	@Test
	void aKindWithoutABeanStaysAbsent() {
		assertThat(CompositeDelegates.combineEventDelegates(List.of())).isNull();
		assertThat(CompositeDelegates.combineUserDelegates(List.of())).isNull();
		assertThat(CompositeDelegates.combineConflictDelegates(List.of())).isNull();
		assertThat(CompositeDelegates.combineMergeDelegates(List.of())).isNull();
		assertThat(CompositeDelegates.combineAliveDelegates(List.of())).isNull();
		assertThat(CompositeDelegates.combinePingDelegates(List.of())).isNull();
		assertThat(CompositeDelegates.combineObservers(List.of())).isNull();
	}

	@Test
	void theSourcesOfBroadcastsShareThePacket() {
		List<Integer> limits = new ArrayList<>();
		var delegate = CompositeDelegates.combineBroadcastDelegates(List.of((overhead, limit) -> {
			limits.add(limit);
			return List.of(new byte[10], new byte[20]);
		}, (overhead, limit) -> {
			throw new IllegalStateException("broken");
		}, (overhead, limit) -> {
			limits.add(limit);
			return List.of(new byte[30]);
		}));
		assertThat(delegate.broadcasts(3, 100)).extracting((message) -> message.length).containsExactly(10, 20, 30);
		assertThat(limits).containsExactly(100, 64);
	}

	@Test
	void onlyOneBeanCanProvideTheMetadata() {
		assertThat(CompositeDelegates.selectMetadataDelegate(List.of((limit) -> new byte[] { 1 })).metadata(512))
			.containsExactly(1);
		assertThatIllegalStateException()
			.isThrownBy(() -> CompositeDelegates
				.selectMetadataDelegate(List.of((limit) -> new byte[] { 1 }, (limit) -> new byte[] { 2 })))
			.withMessageContaining("Declare one MetadataDelegate");
	}

	@Test
	void theBeansOfAnApplicationBecomeDelegatesByTheirType() {
		StaticListableBeanFactory beans = new StaticListableBeanFactory();
		MetadataDelegate metadata = (limit) -> new byte[0];
		beans.addBean("metadata", metadata);
		beans.addBean("queue", (BroadcastDelegate) (overhead, limit) -> List.of());
		Delegates delegates = CompositeDelegates.of(beans);
		assertThat(delegates.metadata()).isSameAs(metadata);
		assertThat(delegates.broadcasts()).isNotNull();
		assertThat(delegates.events()).isNull();
	}

	@Test
	void everyEventDelegateIsNotifiedInOrderEvenIfOneThrows() {
		var delegate = CompositeDelegates.combineEventDelegates(List.of((event) -> this.told.add("1"), (event) -> {
			throw new IllegalArgumentException("broken");
		}, (event) -> this.told.add("3")));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> delegate.memberEvent(new MemberlistEvent(MemberChange.JOINED, this.member)))
			.withMessage("broken");
		assertThat(this.told).containsExactly("1", "3");
	}

	@Test
	void theFirstVetoOfANodeWins() {
		assertThat(CompositeDelegates
			.combineAliveDelegates(List.of((member) -> null, (member) -> "no", (member) -> "never"))
			.vetoAlive(this.member)).isEqualTo("no");
		assertThat(CompositeDelegates.combineAliveDelegates(List.of((member) -> null)).vetoAlive(this.member)).isNull();
	}

	@Test
	void theFirstVetoOfAMergeWins() {
		assertThat(CompositeDelegates.combineMergeDelegates(List.of((members) -> null, (members) -> "no"))
			.vetoMerge(List.of(this.member))).isEqualTo("no");
		assertThat(CompositeDelegates.combineMergeDelegates(List.of((members) -> null)).vetoMerge(List.of())).isNull();
	}

	@Test
	void everyConflictAndPingDelegateIsNotified() {
		CompositeDelegates
			.combineConflictDelegates(List.of((one, other) -> this.told.add("1"), (one, other) -> this.told.add("2")))
			.conflict(this.member, this.member);
		CompositeDelegates
			.combinePingDelegates(List.of((member, time, payload) -> payload[0] = 9,
					(member, time, payload) -> this.told.add("payload " + payload[0])))
			.pingCompleted(this.member, Duration.ZERO, new byte[] { 5 });
		assertThat(this.told).containsExactly("1", "2", "payload 5");
	}

	@Test
	void everyObserverIsNotified() {
		GossipObserver observer = new GossipObserver() {

			@Override
			public void probeRoundTrip(Duration duration) {
				CompositeDelegatesTests.this.told.add("probe");
			}

		};
		GossipObserver both = CompositeDelegates.combineObservers(List.of(observer, observer));
		both.probeRoundTrip(Duration.ZERO);
		assertThat(this.told).containsExactly("probe", "probe");
	}

	@Test
	void everyUserDelegateGetsItsOwnCopyOfMessagesAndStates() {
		UserDelegate greedy = new UserDelegate() {

			@Override
			public void message(byte[] message) {
				message[0] = 0;
			}

			@Override
			public void mergeRemoteState(byte[] state, boolean join) {
				state[0] = 0;
			}

		};
		UserDelegate other = new UserDelegate() {

			@Override
			public void message(byte[] message) {
				CompositeDelegatesTests.this.told.add("message " + message[0]);
			}

			@Override
			public void mergeRemoteState(byte[] state, boolean join) {
				CompositeDelegatesTests.this.told.add("state " + state[0]);
			}

		};
		UserDelegate both = CompositeDelegates.combineUserDelegates(List.of(greedy, other));
		both.message(new byte[] { 1 });
		both.mergeRemoteState(new byte[] { 2 }, true);
		assertThat(this.told).containsExactly("message 1", "state 2");
		assertThat(both.localState(true)).isEmpty();
	}

	@Test
	void theLocalStateComesFromTheDelegateThatProvidesOne() {
		UserDelegate without = new UserDelegate() {
		};
		UserDelegate both = CompositeDelegates.combineUserDelegates(List.of(without, new WithState(), without));
		assertThat(both.localState(false)).containsExactly(7);
	}

	@Test
	void severalLocalStatesAreAnErrorThatNamesTheClasses() {
		assertThatIllegalStateException()
			.isThrownBy(() -> CompositeDelegates.combineUserDelegates(List.of(new WithState(), new WithState())))
			.withMessageContaining("Only one UserDelegate bean")
			.withMessageContaining(WithState.class.getName());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theCompositeMergesStateOnlyIfABeanDoes(boolean proxyTargetClass) throws NoSuchMethodException {
		UserDelegate listening = proxy(proxy(new Listening(), proxyTargetClass), false);
		assertThat(mergesState(listening)).isFalse();
		assertThat(mergesState(listening, proxy(proxy(new Merging(), proxyTargetClass), false))).isTrue();
	}

	@Test
	void aProxyWhoseTargetIsUnknownMayMergeState() throws NoSuchMethodException {
		ProxyFactory factory = new ProxyFactory();
		factory.addInterface(UserDelegate.class);
		factory.setTargetClass(UserDelegate.class);
		assertThat(mergesState((UserDelegate) factory.getProxy())).isTrue();
	}

	private static boolean mergesState(UserDelegate... beans) throws NoSuchMethodException {
		return !CompositeDelegates.combineUserDelegates(List.of(beans))
			.getClass()
			.getMethod("mergeRemoteState", byte[].class, boolean.class)
			.isDefault();
	}

	private static UserDelegate proxy(UserDelegate target, boolean proxyTargetClass) {
		ProxyFactory factory = new ProxyFactory(target);
		factory.setProxyTargetClass(proxyTargetClass);
		return (UserDelegate) factory.getProxy();
	}

	static class Listening implements UserDelegate {

		@Override
		public void message(byte[] message) {
		}

	}

	static class Merging extends Listening {

		@Override
		public void mergeRemoteState(byte[] state, boolean join) {
		}

	}

	private static final class WithState implements UserDelegate {

		@Override
		public byte[] localState(boolean join) {
			return new byte[] { 7 };
		}

	}

}
