package io.membership.spring.internal.container;

import java.util.List;

import io.membership.spring.autoconfigure.MembershipConnectionDetails;
import org.testcontainers.containers.Container;

import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;

/**
 * Lets the application join the member in a container that has the annotation
 * {@link ServiceConnection @ServiceConnection}.
 */
final class MembershipContainerConnectionDetailsFactory
		extends ContainerConnectionDetailsFactory<Container<?>, MembershipConnectionDetails> {

	MembershipContainerConnectionDetailsFactory() {
		super(List.of(ContainerMember.CONNECTION_NAMES));
	}

	@Override
	protected MembershipConnectionDetails getContainerConnectionDetails(
			ContainerConnectionSource<Container<?>> source) {
		return new Details(source);
	}

	/**
	 * Queries the container only when the member is configured, by which time it is
	 * running.
	 */
	private static final class Details extends ContainerConnectionDetails<Container<?>>
			implements MembershipConnectionDetails {

		Details(ContainerConnectionSource<Container<?>> source) {
			super(source);
		}

		@Override
		public List<String> getJoin() {
			return ContainerMember.joinAddresses(getContainer().getHost(),
					getContainer().getMappedPort(ContainerMember.DEFAULT_PORT));
		}

		@Override
		public List<String> getEncryptionKeys() {
			return ContainerMember.encryptionKeys(getContainer().getEnvMap());
		}

	}

}
