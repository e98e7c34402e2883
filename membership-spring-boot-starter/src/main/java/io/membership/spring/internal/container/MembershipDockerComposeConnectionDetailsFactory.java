package io.membership.spring.internal.container;

import java.util.List;

import io.membership.spring.autoconfigure.MembershipConnectionDetails;

import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionDetailsFactory;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;

/** Lets the application join the member that a service of Docker Compose runs. */
final class MembershipDockerComposeConnectionDetailsFactory
		extends DockerComposeConnectionDetailsFactory<MembershipConnectionDetails> {

	MembershipDockerComposeConnectionDetailsFactory() {
		super(ContainerMember.CONNECTION_NAMES);
	}

	@Override
	protected MembershipConnectionDetails getDockerComposeConnectionDetails(DockerComposeConnectionSource source) {
		return new Details(source.getRunningService());
	}

	private static final class Details extends DockerComposeConnectionDetails implements MembershipConnectionDetails {

		private final List<String> join;

		private final List<String> encryptionKeys;

		Details(RunningService service) {
			super(service);
			this.join = ContainerMember.joinAddresses(service.host(),
					service.ports().get(ContainerMember.DEFAULT_PORT));
			this.encryptionKeys = ContainerMember.encryptionKeys(service.env());
		}

		@Override
		public List<String> getJoin() {
			return this.join;
		}

		@Override
		public List<String> getEncryptionKeys() {
			return this.encryptionKeys;
		}

	}

}
