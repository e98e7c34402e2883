package io.membership.leadership.autoconfigure;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import io.membership.ConfigException;
import io.membership.cluster.Cluster;
import io.membership.gossip.MemberlistMetrics;
import io.membership.leadership.Leadership;
import io.membership.leadership.consensus.ConsensusEngine;
import io.membership.leadership.ratis.RatisEngine;
import io.membership.leadership.ratis.RatisRuntimeHints;
import io.membership.leadership.ratis.RatisSettings;
import io.membership.leadership.session.Candidacies;
import io.membership.leadership.session.LeaseClock;
import io.membership.leadership.session.SessionKeeper;
import io.membership.leadership.session.VoterConnection;
import io.membership.leadership.spring.CandidacyLifecycle;
import io.membership.leadership.spring.LeaderElectedPostProcessor;
import io.membership.leadership.spring.LeaderNotifier;
import io.membership.leadership.spring.SessionLifecycle;
import io.membership.leadership.voter.GossipedVoters;
import io.membership.leadership.voter.VoterRunner;
import io.membership.spring.LocalNodes;
import io.membership.spring.autoconfigure.ClusterRuntime;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration of {@link Leadership} in the primary cluster: the session of this
 * member, its roles, and with {@code membership.leadership.voter=true} a voter.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class,
		afterName = "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration")
@ConditionalOnSingleCandidate(LocalNodes.class)
@EnableConfigurationProperties(MembershipLeadershipProperties.class)
@ImportRuntimeHints(RatisRuntimeHints.class)
public final class MembershipLeadershipAutoConfiguration {

	/**
	 * Lets an election finish within half a lease, and a member try several voters before
	 * its lease expires.
	 */
	private static final int TIMEOUTS_PER_LEASE = 5;

	private final Cluster cluster;

	private final MembershipLeadershipProperties properties;

	MembershipLeadershipAutoConfiguration(ClusterRuntime runtime, MembershipLeadershipProperties properties) {
		this.cluster = runtime.node()
			.cluster()
			.orElseThrow(() -> new ConfigException("protocol",
					"it is memberlist, which has no tags to find voters by, but membership-leadership is on the class path.",
					"Use membership.protocol=serf, or remove membership-leadership."));
		this.properties = properties;
	}

	@Bean
	@ConditionalOnMissingBean
	GossipedVoters membershipGossipedVoters() {
		return new GossipedVoters(this.cluster::members);
	}

	@Bean
	@ConditionalOnMissingBean
	ConsensusEngine membershipConsensusEngine(GossipedVoters voters, ObjectProvider<SslBundles> bundles,
			ObjectProvider<RatisPropertiesCustomizer> customizers) {
		String bundle = this.properties.ssl().bundle();
		Duration timeout = this.properties.lease().dividedBy(TIMEOUTS_PER_LEASE);
		return new RatisEngine(new RatisSettings(voters, timeout, timeout,
				(bundle != null) ? bundles.getObject().getBundle(bundle) : null,
				(changed) -> customizers.orderedStream().forEach((customizer) -> customizer.customize(changed))));
	}

	@Bean
	@ConditionalOnMissingBean
	VoterConnection membershipVoterConnection(ConsensusEngine engine, GossipedVoters voters) {
		return new VoterConnection(engine, voters::group);
	}

	@Bean
	@ConditionalOnMissingBean
	SessionKeeper membershipSessionKeeper(VoterConnection connection) {
		new LeadershipSettings(this.properties);
		MemberlistMetrics metrics = this.cluster.memberlist().metrics();
		LeaseClock clock = new LeaseClock(System::nanoTime, System::currentTimeMillis, metrics::totalStallNanos);
		return new SessionKeeper(connection, clock, name(), this.properties.lease(), this.properties.lockDelay());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBooleanProperty("membership.leadership.voter")
	VoterRunner membershipVoterRunner(ConsensusEngine engine, GossipedVoters voters, VoterConnection connection) {
		return new VoterRunner(engine, voters, connection, new LeadershipSettings(this.properties).voter(), name(),
				this::announce);
	}

	private String name() {
		return this.cluster.config().memberlist().name();
	}

	/**
	 * Repeated until the cluster shows the tag, because a change during startup can be
	 * lost and the application may replace its tags.
	 */
	private void announce(String tag) {
		boolean shown = this.cluster.member(name())
			.filter((self) -> tag.equals(self.tags().get(VoterRunner.TAG)))
			.isPresent();
		if (!shown) {
			Map<String, String> tags = new HashMap<>(this.cluster.tags());
			tags.put(VoterRunner.TAG, tag);
			this.cluster.updateTags(tags);
		}
	}

	@Bean
	static LeaderElectedPostProcessor membershipLeaderElectedPostProcessor(Environment environment,
			ObjectProvider<LeadershipRuntime> leadership) {
		return new LeaderElectedPostProcessor(() -> leadership.getObject().candidacies(),
				environment::resolveRequiredPlaceholders,
				environment.getProperty("spring.aop.proxy-target-class", Boolean.class, true));
	}

	/**
	 * Scoped to one context, like the roles: a child context is a candidate for the roles
	 * of its own beans while it runs.
	 */
	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	Leadership membershipLeadership(LeadershipRuntime runtime) {
		return runtime.candidacies();
	}

	@Bean
	LeadershipRuntime membershipLeadershipRuntime(ApplicationContext context, SessionKeeper sessions,
			VoterConnection connection, LeaderElectedPostProcessor elected, ObjectProvider<Leadership> leadership) {
		return new LeadershipRuntime(new Candidacies(sessions, connection,
				new LeaderNotifier(context, elected.beans(), leadership::getObject), this.properties.lease()));
	}

	@Bean
	@ConditionalOnMissingBean
	SessionLifecycle membershipSessionLifecycle(ObjectProvider<VoterRunner> voter, SessionKeeper sessions,
			VoterConnection connection) {
		return new SessionLifecycle(this.cluster, Optional.ofNullable(voter.getIfAvailable()), sessions, connection);
	}

	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	CandidacyLifecycle membershipCandidacyLifecycle(LeadershipRuntime runtime, LeaderElectedPostProcessor elected) {
		return new CandidacyLifecycle(runtime.candidacies(), elected.beans());
	}

}
