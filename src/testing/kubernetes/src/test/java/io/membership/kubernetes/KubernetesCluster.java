package io.membership.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.membership.testing.KubernetesControlPlane;
import io.membership.testing.ProgramResult;
import io.membership.testing.VirtualHost;

/**
 * A real control plane, kube-proxy and CoreDNS, with a stand-in for the {@link Kubelet}.
 * All of them run in the namespaces of a {@link PodNetwork}, so the packet filter of the
 * machine is not changed.
 */
final class KubernetesCluster implements AutoCloseable {

	private static final Path CHART = Path.of("../../deploy/kubernetes/chart").toAbsolutePath();

	private final PodNetwork network = new PodNetwork();

	private final VirtualHost gateway = this.network.gateway();

	private final Path folder;

	private final KubernetesControlPlane controlPlane;

	private final ApiServer api;

	private final Kubelet kubelet;

	KubernetesCluster(Path folder) throws IOException {
		this.folder = folder.toAbsolutePath();
		this.controlPlane = new KubernetesControlPlane(folder, this.gateway, PodNetwork.GATEWAY,
				"--default-unreachable-toleration-seconds=5");
		this.api = new ApiServer(this.gateway, this.controlPlane.url(), this.controlPlane.token());
		this.controlPlane.startControllerManager();
		this.controlPlane.startScheduler();
		startKubeProxy();
		startCoreDns();
		kubectl("label", "namespace", "default", "pod-security.kubernetes.io/enforce=restricted");
		this.kubelet = new Kubelet(this.api, this.network, this.folder);
	}

	private void startKubeProxy() {
		this.api.post("/api/v1/nodes", """
				{"metadata": {"name": "%s"}, "spec": {"unschedulable": true},
				"status": {"addresses": [{"type": "InternalIP", "address": "%s"}]}}
				""".formatted(this.gateway.name(), PodNetwork.GATEWAY));
		// the limits of connection tracking belong to the whole machine
		start("kube-proxy", "--kubeconfig=" + this.controlPlane.kubeconfig(), "--proxy-mode=iptables",
				"--conntrack-max-per-core=0", "--conntrack-tcp-timeout-established=0",
				"--conntrack-tcp-timeout-close-wait=0", "--oom-score-adj=0");
	}

	private void startCoreDns() throws IOException {
		Path configuration = Files.writeString(this.folder.resolve("Corefile"), """
				.:53 {
				  bind %s
				  errors
				  kubernetes cluster.local {
				    kubeconfig %s %s
				  }
				}
				""".formatted(PodNetwork.GATEWAY, this.controlPlane.kubeconfig(), KubernetesControlPlane.CONTEXT));
		start("coredns", "-conf", configuration.toString());
	}

	private void start(String... command) {
		this.gateway.start(this.folder.resolve(command[0] + ".log"), List.of(command));
	}

	Kubelet kubelet() {
		return this.kubelet;
	}

	PodNetwork network() {
		return this.network;
	}

	void helm(String action, String release, List<String> values) {
		this.controlPlane.helm(action, release, CHART.toString(), "--set", String.join(",", values), "--set",
				"env.SERVER_SERVLET_CONTEXT_PATH=" + PodApplication.CONTEXT_PATH);
	}

	void kubectl(String... arguments) {
		this.controlPlane.kubectl(arguments);
	}

	/** Returns the response of a pod's web server, or an empty text. */
	String get(Pod pod, String path) {
		List<String> curl = List.of("curl", "-sf", "--noproxy", "*", "-m", "20",
				pod.address() + ":8080" + PodApplication.CONTEXT_PATH + path);
		return ProgramResult.of(new ProcessBuilder(this.gateway.command(curl))).output();
	}

	@Override
	public void close() {
		this.kubelet.close();
		this.network.close();
		this.controlPlane.close();
	}

}
