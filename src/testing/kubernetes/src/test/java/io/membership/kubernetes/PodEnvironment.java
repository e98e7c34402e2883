package io.membership.kubernetes;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/** Resolves the environment variables of a pod. */
record PodEnvironment(JsonNode pod, String address, ApiServer api) {

	Map<String, String> variables() {
		Map<String, String> variables = new LinkedHashMap<>();
		variables.put("HOSTNAME", this.pod.at("/metadata/name").asString());
		variables.put("KUBERNETES_SERVICE_HOST", "10.96.0.1");
		variables.put("KUBERNETES_SERVICE_PORT", "443");
		for (JsonNode variable : this.pod.at("/spec/containers/0/env")) {
			String value = valueOf(variable);
			for (Map.Entry<String, String> earlier : variables.entrySet()) {
				value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
			}
			variables.put(variable.path("name").asString(), value);
		}
		return variables;
	}

	private String valueOf(JsonNode variable) {
		JsonNode source = variable.path("valueFrom");
		if (source.isMissingNode()) {
			return variable.path("value").asString("");
		}
		if (source.has("secretKeyRef")) {
			JsonNode data = secret(source.at("/secretKeyRef/name").asString());
			return decode(data.required(source.at("/secretKeyRef/key").asString()));
		}
		String field = source.requiredAt("/fieldRef/fieldPath").asString();
		return field.equals("status.podIP") ? this.address
				: this.pod.requiredAt("/" + field.replace('.', '/')).asString();
	}

	private JsonNode secret(String name) {
		String namespace = this.pod.at("/metadata/namespace").asString();
		return this.api.get("/api/v1/namespaces/" + namespace + "/secrets/" + name).path("data");
	}

	private static String decode(JsonNode value) {
		return new String(Base64.getDecoder().decode(value.asString()), StandardCharsets.UTF_8);
	}

}
