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
import io.membership.spring.internal.LocalNode;

import org.springframework.aop.framework.AopInfrastructureBean;

/** The implementation of {@link MembershipRegistration}. */
public final class DefaultMembershipRegistration implements MembershipRegistration, AopInfrastructureBean {

	private final Supplier<ServiceRegistration> registration;

	private final MetadataOverrides overrides;

	private final LocalNode node;

	public DefaultMembershipRegistration(Supplier<ServiceRegistration> registration, LocalNode node) {
		this(registration, new MetadataOverrides(), node);
	}

	/**
	 * Creates a registration that shares its changes of the metadata.
	 * @param registration supplies the current registration
	 * @param overrides receives the changes of the metadata
	 * @param node the local member, whose address is used for a service without one
	 */
	public DefaultMembershipRegistration(Supplier<ServiceRegistration> registration, MetadataOverrides overrides,
			LocalNode node) {
		this.registration = registration;
		this.overrides = overrides;
		this.node = node;
	}

	@Override
	public ServiceRegistration serviceRegistration() {
		ServiceRegistration now = this.registration.get();
		return new ServiceRegistration(now.service().withMetadata(this.overrides.applyTo(now.service().metadata())),
				now.checks(), now.health(), now.rules());
	}

	public MetadataOverrides overrides() {
		return this.overrides;
	}

	@Override
	public String getInstanceId() {
		return instance().getInstanceId();
	}

	@Override
	public String getServiceId() {
		return instance().getServiceId();
	}

	@Override
	public String getHost() {
		return instance().getHost();
	}

	@Override
	public int getPort() {
		return instance().getPort();
	}

	@Override
	public boolean isSecure() {
		return instance().isSecure();
	}

	@Override
	public String getScheme() {
		return instance().getScheme();
	}

	@Override
	public URI getUri() {
		return instance().getUri();
	}

	@Override
	public Map<String, String> getMetadata() {
		return this.overrides.view(() -> instance().getMetadata());
	}

	/** Returns the same instance that the discovery clients of all members see. */
	private MembershipServiceInstance instance() {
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
