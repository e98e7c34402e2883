package io.membership.benchmarks.startup;

/** Whether the application has an AOT cache, and how that was trained. */
enum Cache {

	NONE("none"), ON_REFRESH("onRefresh"), RUNNING("running");

	private final String label;

	Cache(String label) {
		this.label = label;
	}

	String label() {
		return this.label;
	}

}
