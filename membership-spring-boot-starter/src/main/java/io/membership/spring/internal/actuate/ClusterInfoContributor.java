package io.membership.spring.internal.actuate;

import java.util.LinkedHashMap;
import java.util.Map;

import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.spring.internal.spi.LocalNode;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;

/**
 * Contributes the local member and its protocol.
 */
public final class ClusterInfoContributor implements InfoContributor, AopInfrastructureBean {

	private final LocalNode node;

	public ClusterInfoContributor(LocalNode node) {
		this.node = node;
	}

	@Override
	public void contribute(Info.Builder builder) {
		MemberlistConfig config = this.node.memberlist().config();
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("member", config.name());
		if (!config.label().isEmpty()) {
			details.put("name", config.label());
		}
		details.put("protocol", this.node.cluster().isPresent() ? "serf" : "memberlist");
		details.put("protocolVersion", config.versions().gossip());
		this.node.cluster().ifPresent((serf) -> details.put("serfProtocolVersion", serf.config().protocolVersion()));

		String version = Memberlist.class.getPackage().getImplementationVersion();
		if (version != null) {
			details.put("version", version);
		}
		builder.withDetail("cluster", details);
	}

}
