package io.membership.repository;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.testing.Eventually;
import io.membership.testing.KubernetesControlPlane;
import io.membership.testing.ProgramResult;
import io.membership.testing.RequiresProgram;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Installs the chart with Helm on a real API server, in namespaces that enforce the
 * restricted Pod Security Standard. The controller manager creates the pods, and Spring
 * Boot binds their variables. The pods do not run.
 */
@RequiresProgram("kube-apiserver")
class HelmChartTests {

	private static final Path FOLDER = Path.of("../../..", "src", "deploy", "kubernetes").toAbsolutePath().normalize();

	private static final String CHART = FOLDER.resolve("chart").toString();

	private static final String PROMETHEUS = "networkPolicy.managementPeers[0].namespaceSelector.matchLabels.team=monitoring";

	private static final String OWN_KEY = "encryption.existingSecret=orders-key";

	private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

	private static KubernetesControlPlane kubernetes;

	private static int namespaces;

	private String namespace;

	@BeforeAll
	static void start(@TempDir Path directory) {
		kubernetes = new KubernetesControlPlane(directory, null, "127.0.0.1", "--authorization-mode=RBAC");
		kubernetes.startControllerManager("--controllers=serviceaccount,deployment,replicaset");
	}

	@AfterAll
	static void stop() {
		if (kubernetes != null) {
			kubernetes.close();
		}
	}

	@BeforeEach
	void useNewNamespace() {
		namespaces++;
		this.namespace = "team-" + namespaces;
		kubectl("create", "namespace", this.namespace);
		kubectl("label", "namespace", this.namespace, "pod-security.kubernetes.io/enforce=restricted",
				"pod-security.kubernetes.io/warn=restricted");
	}

	@Test
	@Verifies({ "kubernetes-rolling-update", "kubernetes-termination" })
	void theDefaultsCreateRestrictedPodsThatRequireEncryption() {
		install("orders");
		List<JsonNode> pods = pods("orders", 3);
		JsonNode pod = pods.get(0);
		MembershipProperties properties = properties(pod);

		assertThat(properties.encryption().required()).isTrue();
		assertThat(Base64.getDecoder().decode(properties.encryption().keys().get(0))).hasSize(32);
		assertThat(properties.join()).containsExactly("orders-gossip:7946", "orders-peers:7946");
		assertThat(container(pod).at("/lifecycle/preStop/sleep/seconds").asInt()).isEqualTo(5);
		assertThat(get("deployment/orders").at("/spec/strategy/rollingUpdate/maxUnavailable")).hasToString("0");
		assertThat(pod.at("/spec/topologySpreadConstraints").findValuesAsString("topologyKey"))
			.containsExactly("kubernetes.io/hostname", "topology.kubernetes.io/zone");
		assertThat(selected("pdb/orders-member", "/spec/selector/matchLabels")).isEqualTo(names(pods));
		assertThat(get("pdb/orders-member").at("/spec/selector"))
			.isEqualTo(get("deployment/orders").at("/spec/selector"));
	}

	@Test
	void podSecurityRefusesAPodThatTheValuesMakeLessSecure() {
		// the status keeps only the first refusal, which must not be for a missing
		// account
		await("the service account", () -> !get("serviceaccounts").path("items").isEmpty());
		install("orders", "securityContext.allowPrivilegeEscalation=true");

		await("the refusal", () -> get("deployment/orders").path("status").toString().contains("violates PodSecurity"));
		assertThat(get("pods").path("items")).isEmpty();
	}

	@Test
	@Verifies("kubernetes-address-reuse")
	void releasesWithTheSameKeyHaveDifferentClusterNames() {
		List<MembershipProperties> members = new ArrayList<>();
		for (List<String> releases : List.of(List.of("orders", "stock"), List.of("orders"))) {
			useNewNamespace();
			kubectl("create", "secret", "generic", "company", "--from-literal=key=shared");
			for (String release : releases) {
				install(release, "replicas=1", "encryption.existingSecret=company");
				members.add(properties(pods(release, 1).get(0)));
			}
		}

		assertThat(members).allSatisfy((it) -> assertThat(it.encryption().keys()).containsExactly("shared"));
		assertThat(members).extracting(MembershipProperties::clusterName).doesNotHaveDuplicates();
	}

	@Test
	@Verifies("kubernetes-address-reuse")
	void applicationsOfOneClusterShareNameKeySeedsAndNetworkPolicy() {
		install("orders", "replicas=1", "cluster=shop");
		install("stock", "replicas=1", "cluster=shop");
		install("mail", "replicas=1");
		JsonNode orders = pods("orders", 1).get(0);
		JsonNode stock = pods("stock", 1).get(0);
		MembershipProperties first = properties(orders);
		MembershipProperties second = properties(stock);

		assertThat(second.clusterName()).isEqualTo(first.clusterName());
		assertThat(second.encryption().keys()).isEqualTo(first.encryption().keys())
			.isNotEqualTo(properties(pods("mail", 1).get(0)).encryption().keys());
		for (String release : List.of("orders", "stock")) {
			assertThat(selected("service/" + release + "-gossip", "/spec/selector"))
				.isEqualTo(selected("networkpolicy/" + release, "/spec/ingress/0/from/0/podSelector/matchLabels"))
				.isEqualTo(names(List.of(orders, stock)));
		}
		assertThat(selected("service/stock", "/spec/selector")).isEqualTo(names(List.of(stock)));

		helm("uninstall", "orders");
		helm("upgrade", "stock", CHART, "--reuse-values");
		assertThat(properties(stock).encryption().keys()).isEqualTo(first.encryption().keys());
	}

	@Test
	void afterAChangeOfTheClusterTheOldPodsAreSeedsAndStillReachEachOther() {
		install("orders", "replicas=1");
		pods("orders", 1);
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", "cluster=shop");
		List<JsonNode> pods = pods("orders", 2);

		assertThat(selected("networkpolicy/orders", "/spec/ingress/0/from/1/podSelector/matchLabels"))
			.isEqualTo(selected("service/orders-peers", "/spec/selector"))
			.isEqualTo(names(pods));
		assertThat(get("service/orders-peers").at("/spec/publishNotReadyAddresses").asBoolean()).isTrue();
	}

	@Test
	void envReplacesTheVariablesOfTheChartInAnySpelling() {
		kubectl("create", "secret", "generic", "own", "--from-literal=keys=new,old");
		install("orders", "replicas=1", "env.MEMBERSHIP_JOIN=stock-gossip:7000", "env.MEMBERSHIP_CLUSTER_NAME=shop",
				"env.membership\\.encryption\\.required=false", "env.MEMBERSHIP_TAGS_LIMIT=10000000",
				"env.MEMBERSHIP_ENCRYPTION_KEYS.secretKeyRef.name=own",
				"env.MEMBERSHIP_ENCRYPTION_KEYS.secretKeyRef.key=keys", "env.POD_IP=192.0.2.1");
		install("stock", "replicas=1", "env.MEMBERSHIP_JOIN_0=a", "env.MEMBERSHIP_JOIN_1=b");
		MembershipProperties properties = properties(pods("orders", 1).get(0));

		assertThat(properties.join()).containsExactly("stock-gossip:7000");
		assertThat(properties.clusterName()).isEqualTo("shop");
		assertThat(properties.encryption().required()).isFalse();
		assertThat(properties.encryption().keys()).containsExactly("new", "old");
		assertThat(properties.tags()).containsEntry("limit", "10000000");
		assertThat(properties(pods("stock", 1).get(0)).join()).containsExactly("a", "b");
	}

	@ParameterizedTest
	@CsvSource({ "port=9090, 9090, 9090, 7946", "env.SERVER_PORT=9091, 9091, 9091, 7946",
			"'env.MANAGEMENT_SERVER_PORT=9092,env.MEMBERSHIP_BIND_PORT=7000', 8080, 9092, 7000" })
	void serverProbesSeedsAndNetworkPolicyAgreeOnThePorts(String values, int http, int probed, int gossip) {
		install("orders", "replicas=1", values);
		JsonNode pod = pods("orders", 1).get(0);
		JsonNode policy = get("networkpolicy/orders").at("/spec/ingress");
		MembershipProperties properties = properties(pod);

		assertThat(binder(pod).bind("server.port", Integer.class).get()).isEqualTo(port(pod, "http")).isEqualTo(http);
		assertThat(container(pod).findValues("httpGet")).hasSize(3)
			.allSatisfy((probe) -> assertThat(port(pod, probe.path("port").asString())).isEqualTo(probed));
		assertThat(properties.bindPort()).isEqualTo(gossip);
		assertThat(properties.join()).containsExactly("orders-gossip:" + gossip, "orders-peers:" + gossip);
		assertThat(policy.path(0).findValues("port")).map(JsonNode::asInt).containsOnly(gossip);
		assertThat(policy.path(1).findValues("port")).map(JsonNode::asInt).containsOnly(http);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			env.SERVER_SERVLET_CONTEXT_PATH=/shop/,env.SPRING_MVC_SERVLET_PATH=/api | /shop/api/actuator
			env.SPRING_WEBFLUX_BASEPATH=shop,env.MANAGEMENT_ENDPOINTS_WEB_BASEPATH=/ | /shop
			env.SERVER_SERVLET_CONTEXTPATH=/shop,env.MANAGEMENT_SERVER_PORT=9092 | /actuator
			env.MANAGEMENT_SERVER_BASEPATH=/admin,env.MANAGEMENT_SERVER_PORT=9092 | /admin/actuator
			livenessProbe.httpGet.path=/shop/manage/health/liveness | /shop/manage
			""")
	void probesAndThePodMonitorFollowThePathOfTheActuator(String values, String base) {
		String manifests = kubernetes.helm("template", "orders", CHART, "--set",
				"image=orders:1,podMonitor.enabled=true,networkPolicy.enabled=false," + values, "--set", OWN_KEY);
		List<String> paths = new ArrayList<>();
		new Yaml().loadAll(manifests)
			.forEach((it) -> paths.addAll(JsonMapper.shared().valueToTree(it).findValuesAsString("path")));

		assertThat(paths).containsOnly(base + "/health/liveness", base + "/health/readiness", base + "/prometheus");
	}

	@Test
	void theJvmExitsWithoutMemoryAndKeepsTheOptionsOfTheUser() {
		install("orders", "replicas=1", "env.JAVA_TOOL_OPTIONS=-Xss512k");
		JsonNode container = container(get("deployment/orders").at("/spec/template"));

		assertThat(container.path("env")).map((it) -> it.path("name").asString() + "=" + it.path("value").asString(""))
			.contains("JDK_JAVA_OPTIONS=-XX:+ExitOnOutOfMemoryError", "JAVA_TOOL_OPTIONS=-Xss512k");
	}

	@ParameterizedTest
	@CsvSource({ "port=8080, http, ''",
			"'livenessProbe.httpGet.scheme=HTTPS,podMonitor.tlsConfig.serverName=orders', https, orders" })
	void thePodMonitorUsesTheSchemeOfTheProbes(String values, String scheme, String serverName) {
		String manifest = kubernetes.helm("template", "orders", CHART, "--show-only", "templates/podmonitor.yaml",
				"--set", "image=orders:1,podMonitor.enabled=true," + values, "--set", OWN_KEY);
		JsonNode endpoint = JsonMapper.shared()
			.valueToTree(new Yaml().load(manifest))
			.at("/spec/podMetricsEndpoints/0");

		assertThat(endpoint.path("scheme").asString("")).isEqualTo(scheme);
		assertThat(endpoint.at("/tlsConfig/serverName").asString("")).isEqualTo(serverName);
	}

	@Test
	void probeSettingsOverrideTheDefaults() {
		install("orders", "livenessProbe.httpGet.path=/livez", "livenessProbe.httpGet.scheme=HTTPS",
				"readinessProbe.tcpSocket.port=http", "startupProbe.failureThreshold=300",
				"startupProbe.timeoutSeconds=4");
		JsonNode member = container(get("deployment/orders").at("/spec/template"));

		assertThat(member.findValuesAsString("path")).containsExactly("/livez", "/livez");
		assertThat(member.at("/readinessProbe/tcpSocket/port").asString()).isEqualTo("http");
		assertThat(member.at("/startupProbe/failureThreshold").asInt()).isEqualTo(300);
		assertThat(member.at("/startupProbe/httpGet/scheme").asString()).isEqualTo("HTTPS");
		assertThat(member.at("/startupProbe/timeoutSeconds").asInt()).isEqualTo(4);
	}

	@Test
	void extraPortsAreOpenToAllAndTheManagementPortOnlyToItsPeers() {
		install("orders", "replicas=1", "env.MANAGEMENT_SERVER_PORT=9092", "extraPorts[0].name=grpc",
				"extraPorts[0].containerPort=9090", PROMETHEUS);
		JsonNode rules = get("networkpolicy/orders").at("/spec/ingress");

		assertThat(port(pods("orders", 1).get(0), "grpc")).isEqualTo(9090);
		assertThat(get("service/orders").path("spec").findValuesAsString("port")).containsExactly("80", "9090");
		assertThat(rules.valueStream().filter((rule) -> !rule.has("from")))
			.flatMap((rule) -> rule.findValuesAsString("port"))
			.containsExactly("8080", "9090");
		assertThat(rules.path(2).findValuesAsString("port")).containsExactly("9092");
		assertThat(rules.path(2).findValues("matchLabels")).map(JsonNode::toString)
			.containsExactly("{\"membership.io/cluster\":\"orders\"}", "{\"team\":\"monitoring\"}");
	}

	@ParameterizedTest
	@CsvSource({ "autoscaling.enabled=true, 1", "replicas=null, 0" })
	void anUpgradeKeepsTheReplicasThatAnAutoscalerChose(String value, int autoscalers) {
		install("orders", value);
		kubectl("scale", "deployment/orders", "--replicas=2");
		helm("upgrade", "orders", CHART, "--set", "image=orders:2," + value);

		assertThat(get("deployment/orders").at("/spec/replicas").asInt()).isEqualTo(2);
		assertThat(get("hpa").findValues("scaleTargetRef")).hasSize(autoscalers)
			.allMatch((target) -> target.path("name").asString().equals("orders"));
	}

	@ParameterizedTest
	@CsvSource({ "port=9090, 9090", "env.MANAGEMENT_SERVER_PORT=9092, 9092" })
	void thePodMonitorSelectsThePodsAtTheActuatorPort(String setting, int actuatorPort) {
		String values = "replicas=1," + PROMETHEUS + "," + setting;
		install("orders", values);
		JsonNode monitor = JsonMapper.shared()
			.valueToTree(new Yaml()
				.load(kubernetes.helm("template", "orders", CHART, "--show-only", "templates/podmonitor.yaml", "--set",
						"image=orders:1,podMonitor.enabled=true,podMonitor.labels.release=metrics," + values, "--set",
						OWN_KEY)));
		assertThat(monitor.at("/metadata/labels/release").asString()).isEqualTo("metrics");
		assertThat(pods("orders", 1)).allSatisfy((pod) -> {
			assertThat(monitor.at("/spec/selector/matchLabels").properties()).isNotEmpty()
				.isSubsetOf(pod.at("/metadata/labels").properties());
			assertThat(port(pod, monitor.at("/spec/podMetricsEndpoints/0/port").asString())).isEqualTo(actuatorPort);
		});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			replicaCount=2 | replicaCount
			encryption.secret=own | secret
			resources.limit.cpu=1 | limit
			port=70000 | port
			cluster=My_Shop | cluster
			env.KEY.secretRef.name=own | secretRef
			env.SERVER_PORT=0 | env.SERVER_PORT
			image= | Set image
			livenessProbe.timeout=3 | timeout
			env.SERVER_SERVLET_CONTEXTPATH.configMapKeyRef.name=own | livenessProbe.httpGet.path
			podMonitor.enabled=true,env.MANAGEMENT_SERVER_PORT=9092 | networkPolicy.managementPeers
			""")
	void unknownAndInvalidValuesFailTheInstallation(String value, String hint) {
		ProgramResult result = kubernetes.tryHelm("install", "orders", CHART, "--namespace", this.namespace, "--set",
				"image=orders:1," + value);

		assertThat(result.isSuccess()).isFalse();
		assertThat(result.output()).contains(hint);
	}

	@Test
	@Verifies("kubernetes-key")
	void theKeySurvivesUpgradeRollbackAndReinstallation() {
		install("orders", "replicas=1");
		completeRollout("orders");
		List<JsonNode> secrets = secrets();

		helm("upgrade", "orders", CHART, "--reuse-values", "--set", "image=orders:2");
		await("a pod of the new version", () -> get("pods").findValuesAsString("image").contains("orders:2"));
		assertThat(secrets()).hasSize(1).isEqualTo(secrets);
		helm("rollback", "orders");
		assertThat(secrets()).isEqualTo(secrets);
		helm("uninstall", "orders");
		install("orders");
		assertThat(secrets()).isEqualTo(secrets);
	}

	@Test
	void anUpgradeKeepsARotatedKey() {
		install("orders", "replicas=1");
		kubectl("patch", "secret", "orders-gossip", "--patch", "{\"stringData\": {\"key\": \"new,old\"}}");
		helm("upgrade", "orders", CHART, "--reuse-values");

		assertThat(properties(pods("orders", 1).get(0)).encryption().keys()).containsExactly("new", "old");
	}

	@Test
	@Verifies("kubernetes-key")
	void withoutAccessToTheClusterTheChartFailsAndItsCommandCreatesAKey() {
		refusal("install", "orders", CHART, "--dry-run=client", "--set", "image=orders:1");
		String advice = refusal("template", "orders", CHART, "--set", "image=orders:1");
		assertThat(advice).contains(OWN_KEY);

		runCommand(advice, "openssl");
		install("orders", "replicas=1", OWN_KEY);
		assertThat(Base64.getDecoder().decode(keyOfNewPods("orders"))).hasSize(32);
	}

	@Test
	@Tag("slow")
	void theAdviceForARunningReleaseKeepsItsKeyAndItsSecret() {
		install("orders", "replicas=1");
		String key = keyOfNewPods("orders");
		helm("upgrade", "orders", CHART, "--reuse-values", "--dry-run=server");

		runCommand(refusal("upgrade", "orders", CHART, "--reuse-values", "--dry-run=client"), "get secret");
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", OWN_KEY);
		assertThat(keyOfNewPods("orders")).isEqualTo(secret("orders-gossip", "key")).isEqualTo(key);

		helm("upgrade", "orders", CHART, "--reuse-values", "--set", "encryption.existingSecret=");
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", "encryption.existingSecret=orders-gossip");
		assertThat(keyOfNewPods("orders")).isEqualTo(key);
	}

	@Test
	void aKeyInEnvNeedsNeitherTheClusterNorAGeneratedSecret() {
		assertThat(kubernetes.helm("template", "orders", CHART, "--set",
				"image=orders:1,env.MEMBERSHIP_ENCRYPTION_KEYS_0.secretKeyRef.name=own"))
			.doesNotContain("kind: Secret");
	}

	@Test
	void anInstallationNeedsNoNamespaceAndNoRightsBeyondItsOwnResources() {
		kubectl("create", "role", "deployer", "--verb=get,list,create,update,patch",
				"--resource=secrets,services,deployments,networkpolicies,poddisruptionbudgets");
		kubectl("create", "rolebinding", "deployer", "--role=deployer", "--user=deployer");
		for (String image : List.of("image=orders:1", "image=orders:2")) {
			helm("upgrade", "--install", "orders", CHART, "--kube-as-user=deployer", "--set", "replicas=1," + image);
		}
		String key = keyOfNewPods("orders");

		this.namespace += "-new";
		helm("install", "orders", CHART, "--create-namespace", "--set", "replicas=1,image=orders:1");
		assertThat(keyOfNewPods("orders")).isNotEmpty().isNotEqualTo(key);
	}

	@Test
	@Verifies("kubernetes-key")
	void aLostSecretGetsANewKeyOnlyWhenItsClusterHasStopped() {
		install("orders", "replicas=1", "cluster=shop");
		kubectl("delete", "secret", "shop-gossip");

		assertThat(refusal("upgrade", "orders", CHART, "--reuse-values")).contains("exec deployment/orders",
				"encryption.existingSecret=shop-key");
		assertThat(refusal("install", "stock", CHART, "--set", "image=stock:1,cluster=shop"))
			.contains("deployment/orders");
		install("mail", "replicas=1");

		kubectl("scale", "deployment/orders", "--replicas=0");
		await("the end of the pods", () -> get("deployment/orders").at("/status/replicas").asInt(0) == 0);
		install("stock", "replicas=1", "cluster=shop");
		assertThat(keyOfNewPods("stock")).isNotEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "encryption.existingSecret=", "encryption.existingSecret=orders-gossip" })
	@Tag("slow")
	void anUpgradeDoesNotDeleteASecretThatWasRestoredByHand(String value) {
		install("orders", "replicas=1");
		String key = keyOfNewPods("orders");
		replaceSecret("orders-gossip", key);

		runCommand(refusal("upgrade", "orders", CHART, "--reuse-values", "--set", value), "annotate");
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", value);
		assertThat(keyOfNewPods("orders")).isEqualTo(key);
	}

	@Test
	@Tag("slow")
	void aSecretOfTheUserCanHaveTheNameOfTheGeneratedOne() {
		kubectl("create", "secret", "generic", "orders-gossip", "--from-literal=key=old");
		install("orders", "replicas=1");
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", "encryption.existingSecret=orders-gossip");
		replaceSecret("orders-gossip", "new,old");
		helm("upgrade", "orders", CHART, "--reuse-values");

		assertThat(keyOfNewPods("orders")).isEqualTo("new,old");
	}

	@ParameterizedTest
	@CsvSource({ "replicas=1", "'replicas=1,encryption.existingSecret=orders-key'" })
	@Tag("slow")
	void anUpgradeThatOmitsTheUsersSecretDoesNotChangeTheKey(String firstValues) {
		kubectl("create", "secret", "generic", "orders-key", "--from-literal=key=own");
		install("orders", firstValues);
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", OWN_KEY);
		completeRollout("orders");

		assertThat(refusal("upgrade", "orders", CHART, "--set", "image=orders:2")).contains(OWN_KEY);
	}

	@Test
	@Tag("slow")
	void anUpgradeThatOmitsAKeyInEnvDoesNotReturnToTheGeneratedOne() {
		install("orders", "replicas=1");
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", "env.MEMBERSHIP_ENCRYPTION_KEYS=rotated");
		completeRollout("orders");

		assertThat(refusal("upgrade", "orders", CHART, "--set", "image=orders:2"))
			.contains("env.MEMBERSHIP_ENCRYPTION_KEYS")
			.doesNotContain("rotated");
	}

	@Test
	@Tag("slow")
	void aNewReleaseGetsTheGeneratedKeyOnlyWhileItsClusterUsesIt() {
		install("orders", "replicas=1", "cluster=shop");
		completeRollout("orders");
		helm("install", "stock", CHART, "--dry-run=server", "--set", "image=stock:1,cluster=shop");

		kubectl("create", "secret", "generic", "orders-key", "--from-literal=key=rotated");
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", OWN_KEY);
		completeRollout("orders");

		assertThat(refusal("install", "stock", CHART, "--set", "image=stock:1,cluster=shop")).contains(OWN_KEY);
		install("stock", "replicas=1", "cluster=shop", OWN_KEY);
		install("mail", "replicas=1");
	}

	@Test
	@Tag("slow")
	void anUpgradeCanUndoARolloutThatHaltedOnAnotherKey() {
		kubectl("create", "secret", "generic", "orders-key", "--from-literal=key=wrong");
		install("orders", "replicas=1");
		String key = keyOfNewPods("orders");
		completeRollout("orders");
		helm("upgrade", "orders", CHART, "--reuse-values", "--set", OWN_KEY);
		await("the new pod", () -> get("deployment/orders").at("/status/replicas").asInt(0) == 2);

		helm("upgrade", "orders", CHART, "--set", "image=orders:1");
		assertThat(keyOfNewPods("orders")).isEqualTo(key);
	}

	@Test
	void theRecipeOfTheGuideGivesAnExistingDeploymentSeedsANameAndAKey(@TempDir Path folder) throws IOException {
		String guide = Files.readString(FOLDER.resolve("../../docs/guides/kubernetes.md"));
		Path service = Files.writeString(folder.resolve("service.yaml"), yamlBlock(guide, "kind: Service"));
		kubectl("label", "namespace", this.namespace, "pod-security.kubernetes.io/enforce-");
		kubectl("create", "deployment", "orders", "--image=orders:1");

		runCommand(guide.replace("--namespace production", "--namespace " + this.namespace), "openssl");
		kubectl("apply", "--validate=strict", "--filename", service.toString());
		kubectl("patch", "deployment/orders", "--patch", yamlBlock(guide, "kind: Deployment"));
		MembershipProperties properties = properties(get("deployment/orders").at("/spec/template"));

		assertThat(get("deployment/orders").at("/spec/template/spec/containers")).hasSize(1);
		assertThat(Base64.getDecoder().decode(properties.encryption().keys().getFirst())).hasSize(32);
		assertThat(properties.clusterName()).isNotBlank();
		assertThat(properties.join()).hasSize(1);
		await("the pods", () -> !selected("service/" + properties.join().getFirst(), "/spec/selector").isEmpty());
	}

	@Test
	void thePlainManifestPassesStrictServerSideValidation() {
		assertThat(kubectl("apply", "--server-side", "--validate=strict", "--warnings-as-errors", "--filename",
				FOLDER.resolve("orders.yaml").toString()))
			.contains("deployment.apps/orders");
		assertThat(pods("orders", 3)).hasSize(3);
	}

	@Test
	@Verifies("kubernetes-termination")
	void thePlainManifestIsUpToDate() throws IOException {
		assertThat(Files.readString(FOLDER.resolve("orders.yaml"))).as("orders.yaml; regenerate it with render.sh")
			.isEqualTo(ProgramResult.of("bash", FOLDER.resolve("render.sh").toString()).output());
	}

	@Test
	void helmLintFindsNoProblems() {
		assertThat(kubernetes.helm("lint", "--strict", CHART, "--set", "image=orders:1")).contains("0 chart(s) failed");
	}

	private void install(String release, String... values) {
		helm("install", release, CHART, "--set", "image=orders:1", "--set", String.join(",", values));
	}

	private void helm(String... arguments) {
		kubernetes.helm(inNamespace(arguments));
	}

	/** Runs Helm, which must fail, and returns its message. */
	private String refusal(String... arguments) {
		ProgramResult result = kubernetes.tryHelm(inNamespace(arguments));
		assertThat(result.isSuccess()).as(result::output).isFalse();
		return result.output();
	}

	/** Runs the first kubectl command in a text that contains the given words. */
	private static void runCommand(String text, String words) {
		String command = text.lines()
			.filter((line) -> line.contains("kubectl ") && line.contains(words))
			.findFirst()
			.orElseThrow();
		ProgramResult result = ProgramResult.of("env", "-i", "PATH=" + System.getenv("PATH"),
				"HOME=" + kubernetes.kubeconfig().getParent(), "KUBECONFIG=" + kubernetes.kubeconfig(), "bash", "-c",
				command);
		assertThat(result.isSuccess()).as(result::output).isTrue();
	}

	/** Timestamps have whole seconds, so this repeats until the Secret is newer. */
	private void replaceSecret(String name, String key) {
		String created = "/metadata/creationTimestamp";
		String installed = get("deployment/orders").at(created).asString();
		await("a Secret that is newer than the Deployment", () -> {
			kubectl("delete", "secret", name);
			kubectl("create", "secret", "generic", name, "--from-literal=key=" + key);
			return !get("secret/" + name).at(created).asString().equals(installed);
		});
	}

	private static String yamlBlock(String markdown, String words) {
		return Stream.of(markdown.split("```(yaml)?")).filter((it) -> it.contains(words)).findFirst().orElseThrow();
	}

	/** Reports each new pod as ready, as a kubelet would, until the old ones are gone. */
	private void completeRollout(String release) {
		await("the rollout of " + release, () -> {
			names(podsWith("app.kubernetes.io/instance=" + release))
				.forEach((pod) -> kubernetes.tryKubectl(inNamespace("patch", "pod", pod, "--subresource=status",
						"--patch", "status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}")));
			return kubernetes.tryKubectl(inNamespace("rollout", "status", "deployment/" + release, "--watch=false"))
				.output()
				.contains("successfully rolled out");
		});
	}

	private String keyOfNewPods(String release) {
		return String.join(",", properties(get("deployment/" + release).at("/spec/template")).encryption().keys());
	}

	private String kubectl(String... arguments) {
		return kubernetes.kubectl(inNamespace(arguments));
	}

	private String[] inNamespace(String... arguments) {
		return Stream.concat(Stream.of(arguments), Stream.of("--namespace", this.namespace)).toArray(String[]::new);
	}

	private JsonNode get(String resource, String... options) {
		return JsonMapper.shared()
			.readTree(kubectl(Stream.concat(Stream.of("get", resource, "--output=json"), Stream.of(options))
				.toArray(String[]::new)));
	}

	private List<JsonNode> secrets() {
		return get("secrets", "--field-selector=type!=helm.sh/release.v1").findValues("data");
	}

	private String secret(String name, String entry) {
		return new String(Base64.getDecoder().decode(get("secret/" + name).path("data").path(entry).asString()),
				StandardCharsets.UTF_8);
	}

	/** Waits until the controller manager has created the pods of a release. */
	private List<JsonNode> pods(String release, int count) {
		return Eventually.await(count + " pods of " + release)
			.pollInterval(POLL_INTERVAL)
			.until(() -> podsWith("app.kubernetes.io/instance=" + release), (pods) -> pods.size() == count);
	}

	private List<JsonNode> podsWith(String selector) {
		return get("pods", "--selector=" + selector).path("items").valueStream().toList();
	}

	/** Returns the names of the pods that a selector in a resource matches. */
	private List<String> selected(String resource, String selector) {
		return names(podsWith(get(resource).at(selector)
			.propertyStream()
			.map((label) -> label.getKey() + "=" + label.getValue().asString())
			.collect(Collectors.joining(","))));
	}

	private MembershipProperties properties(JsonNode pod) {
		return binder(pod).bindOrCreate("membership", MembershipProperties.class);
	}

	private Binder binder(JsonNode pod) {
		Map<String, Object> variables = new HashMap<>();
		for (JsonNode variable : container(pod).path("env")) {
			JsonNode source = variable.at("/valueFrom/secretKeyRef");
			String value = source.isMissingNode() ? variable.path("value").asString("")
					: secret(source.path("name").asString(), source.path("key").asString());
			assertThat(variables.put(variable.path("name").asString(), value)).as("a duplicate of %s", variable)
				.isNull();
		}
		return new Binder(ConfigurationPropertySources.from(new SystemEnvironmentPropertySource(
				StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables)));
	}

	private static int port(JsonNode pod, String name) {
		return find(container(pod).path("ports"), "name", name).path("containerPort").asInt();
	}

	private static JsonNode find(JsonNode list, String field, String value) {
		return list.valueStream().filter((it) -> it.path(field).asString().equals(value)).findFirst().orElseThrow();
	}

	private static JsonNode container(JsonNode pod) {
		return pod.at("/spec/containers/0");
	}

	private static List<String> names(List<JsonNode> pods) {
		return pods.stream().map((pod) -> pod.at("/metadata/name").asString()).toList();
	}

	private static void await(String what, Callable<Boolean> condition) {
		Eventually.await(what).pollInterval(POLL_INTERVAL).until(condition);
	}

}
