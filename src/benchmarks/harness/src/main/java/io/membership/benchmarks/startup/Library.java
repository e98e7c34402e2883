package io.membership.benchmarks.startup;

import java.util.List;

import io.membership.benchmarks.Measurement;

/** The cluster library with which the application is packaged. */
enum Library {

	NONE("plain-application", "plain"), STARTER(Measurement.IMPL, "member"), JGROUPS("jgroups", "jgroups");

	private final String impl;

	private final String classifier;

	Library(String impl, String classifier) {
		this.impl = impl;
		this.classifier = classifier;
	}

	/** Returns its name in the records. */
	String impl() {
		return this.impl;
	}

	String jarName() {
		return "application-" + this.classifier + ".jar";
	}

	/** Returns the properties of a member without seeds. */
	List<String> alone(int port) {
		return switch (this) {
			case NONE -> List.of();
			case STARTER -> List.of("--membership.bind-address=127.0.0.1", "--membership.bind-port=" + port);
			case JGROUPS -> List.of("--benchmark.port=" + port);
		};
	}

	/** Returns the further properties of a member that joins another one. */
	List<String> joining(int seedPort) {
		return switch (this) {
			case NONE -> List.of();
			case STARTER -> List.of("--membership.join=127.0.0.1:" + seedPort);
			case JGROUPS -> List.of("--benchmark.seed=" + seedPort);
		};
	}

}
