package io.membership.discovery.internal.cloud;

import java.net.URI;
import java.util.Map;
import java.util.function.Supplier;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.discovery.cloud.MembershipRegistration;
import io.membership.discovery.internal.registration.MetadataOverrides;
import io.membership.gossip.Memberlist;
import io.membership.spring.internal.spi.LocalNode;

import org.springframework.aop.framework.AopInfrastructureBean;

public final class DefaultMembershipRegistration implements MembershipRegistration, AopInfrastructureBean {

	private final Supplier<ServiceRegistration> registration;

	private final MetadataOverrides metadataOverrides;

	private final LocalNode node;

	/**
	 * Creates a registration whose metadata can be changed at run time.
	 * @param registration supplies the current registration
	 * @param metadataOverrides receives the changes of the metadata
	 * @param node the local member, whose address is used for a service without one
	 */
	public DefaultMembershipRegistration(Supplier<ServiceRegistration> registration,
			MetadataOverrides metadataOverrides, LocalNode node) {
		this.registration = registration;
		this.metadataOverrides = metadataOverrides;
		this.node = node;
	}

	@Override
	public ServiceRegistration serviceRegistration() {
		ServiceRegistration now = this.registration.get();
		return new ServiceRegistration(
				now.service().withMetadata(this.metadataOverrides.applyTo(now.service().metadata())), now.checks(),
				now.health(), now.rules());
	}

	public MetadataOverrides metadataOverrides() {
		return this.metadataOverrides;
	}

	@Override
	public String getInstanceId() {
		return toServiceInstance().getInstanceId();
	}

	@Override
	public String getServiceId() {
		return toServiceInstance().getServiceId();
	}

	@Override
	public String getHost() {
		return toServiceInstance().getHost();
	}

	@Override
	public int getPort() {
		return toServiceInstance().getPort();
	}

	@Override
	public boolean isSecure() {
		return toServiceInstance().isSecure();
	}

	@Override
	public String getScheme() {
		return toServiceInstance().getScheme();
	}

	@Override
	public URI getUri() {
		return toServiceInstance().getUri();
	}

	@Override
	public Map<String, String> getMetadata() {
		return this.metadataOverrides.mutableView(() -> toServiceInstance().getMetadata());
	}

	/** Returns the same instance that the discovery clients of all members see. */
	private MembershipServiceInstance toServiceInstance() {
		ServiceRegistration now = serviceRegistration();
		ServiceDefinition service = now.service();
		if (service.address().isEmpty()) {
			service = service.withAddress(memberAddress());
		}
		return MembershipServiceInstance
			.of(new CatalogInstance(this.node.memberlist().config().name(), service, now.health(), false));
	}

	private String memberAddress() {
		Memberlist memberlist = this.node.memberlist();
		return memberlist.isRunning() ? memberlist.localMember().address().getAddress().getHostAddress() : "";
	}

}
