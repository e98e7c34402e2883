package io.membership.spring.internal.actuate;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import io.membership.gossip.Diagnosis;
import io.membership.gossip.Memberlist;
import io.membership.spring.internal.spi.EndpointOperations;
import io.membership.spring.internal.spi.LocalNode;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.util.ReflectionUtils;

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
	@RegisterReflectionForBinding(Diagnosis.class)
	public Map<String, Object> diagnosis() {
		return describeFields(EndpointOperations.await(this.node.memberlist().diagnose(),
				"The local member could not complete the diagnosis"));
	}

	private static Map<String, Object> describeFields(Record value) {
		Map<String, Object> fields = new LinkedHashMap<>();
		for (RecordComponent field : value.getClass().getRecordComponents()) {
			Optional.ofNullable(ReflectionUtils.invokeMethod(field.getAccessor(), value))
				.ifPresent((content) -> fields.put(field.getName(), describe(content)));
		}
		return OperationResponseBody.of(fields);
	}

	/** Replaces times with strings, because Gson cannot write them. */
	private static Object describe(Object value) {
		if (value instanceof Enum<?> constant) {
			return constant.name().toLowerCase(Locale.ROOT);
		}
		if (value instanceof List<?> list) {
			return list.stream().map(ClusterDiagnosisEndpoint::describe).toList();
		}
		return (value instanceof Record nested) ? describeFields(nested)
				: (value instanceof Instant || value instanceof Duration) ? value.toString() : value;
	}

}
