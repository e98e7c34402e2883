package io.membership.cluster.internal.keys;

/** Operations on the keys of a member; each is an internal query of Serf. */
enum KeyOperation {

	INSTALL("install-key"),

	/** Makes a key the primary one. */
	USE("use-key"),

	REMOVE("remove-key"),

	LIST("list-keys");

	private final String text;

	KeyOperation(String text) {
		this.text = text;
	}

	/** Returns the name of Serf's query without its prefix. */
	@Override
	public String toString() {
		return this.text;
	}

}
