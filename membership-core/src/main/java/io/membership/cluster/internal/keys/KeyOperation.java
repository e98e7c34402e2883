package io.membership.cluster.internal.keys;

/** Operations on the keys of a member; each is an internal query of Serf. */
enum KeyOperation {

	INSTALL("install-key"),

	/** Makes a key the primary one. */
	USE("use-key"),

	REMOVE("remove-key"),

	LIST("list-keys");

	private final String queryName;

	KeyOperation(String queryName) {
		this.queryName = queryName;
	}

	/** Returns the name of Serf's query without its prefix. */
	@Override
	public String toString() {
		return this.queryName;
	}

}
