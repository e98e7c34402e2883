package com.example.orders;

import io.membership.spring.ClusterTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.mockito.Mockito.verify;

@SpringBootTest(properties = "membership.enabled=false")
@Import(DeploymentsTests.Deployments.class)
@Tag("ci")
class DeploymentsTests {

	@MockitoBean
	private ClusterTemplate cluster;

	@Autowired
	private Deployments deployments;

	@Test
	void aDeploymentIsAnnounced() {
		this.deployments.complete("1.2");
		verify(this.cluster).publish("deploy", "1.2");
	}

	record Deployments(ClusterTemplate cluster) {

		void complete(String version) {
			this.cluster.publish("deploy", version);
		}

	}

}
