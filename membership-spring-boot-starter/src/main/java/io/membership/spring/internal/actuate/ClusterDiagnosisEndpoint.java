package io.membership.spring.internal.actuate;

import java.util.List;

import io.membership.gossip.Diagnosis;
import io.membership.gossip.Memberlist;
import io.membership.spring.internal.LocalNode;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * Endpoint that explains why the local member does or does not see its peers. Each
 * request pings the seeds and takes up to five seconds. Not exposed over HTTP unless
 * {@code management.endpoints.web.exposure.include} includes it. Never reveals a key.
 */
@WebEndpoint(id = "clusterdiagnosis", defaultAccess = Access.READ_ONLY)
public final class ClusterDiagnosisEndpoint implements AopInfrastructureBean {

	private final LocalNode node;

	public ClusterDiagnosisEndpoint(LocalNode node) {
		this.node = node;
	}

	/**
	 * Contacts the seeds and reports the local member's state.
	 * @return the result
	 * @see Memberlist#diagnose()
	 */
	@ReadOperation
	public DiagnosisDescriptor diagnosis() {
		return DiagnosisDescriptor.of(EndpointFutures.await(this.node.memberlist().diagnose(),
				"The local member could not complete the diagnosis"));
	}

	/**
	 * A {@link Diagnosis} as a response, with the findings first.
	 *
	 * @param findings problems and recommended actions
	 * @param self the member
	 * @param seeds the addresses to join, each of which has just been contacted
	 * @param providers the latest answers of the seed providers
	 * @param refusals inbound traffic that was dropped
	 * @param condition clock, pauses and health of the member
	 * @param fingerprints to compare the keys and the cluster name of two members
	 */
	public record DiagnosisDescriptor(List<Diagnosis.Finding> findings, Diagnosis.Self self, List<Diagnosis.Seed> seeds,
			List<Diagnosis.Provider> providers, List<Diagnosis.Refusal> refusals, Diagnosis.Condition condition,
			Diagnosis.Fingerprints fingerprints) implements OperationResponseBody {

		static DiagnosisDescriptor of(Diagnosis from) {
			return new DiagnosisDescriptor(from.findings(), from.self(), from.seeds(), from.providers(),
					from.refusals(), from.condition(), from.fingerprints());
		}

	}

}
