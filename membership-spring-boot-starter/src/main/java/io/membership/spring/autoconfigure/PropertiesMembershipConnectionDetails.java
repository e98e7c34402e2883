package io.membership.spring.autoconfigure;

import java.util.List;

import io.membership.spring.internal.properties.MembershipProperties;

import org.springframework.aop.framework.AopInfrastructureBean;

/** Takes the members to join and the keys from the properties. */
final class PropertiesMembershipConnectionDetails implements MembershipConnectionDetails, AopInfrastructureBean {

	private final MembershipProperties properties;

	PropertiesMembershipConnectionDetails(MembershipProperties properties) {
		this.properties = properties;
	}

	@Override
	public List<String> getJoin() {
		return this.properties.join();
	}

	@Override
	public List<String> getEncryptionKeys() {
		return this.properties.encryption().keys();
	}

}
