package io.membership.gossip;

/**
 * Provides the metadata of the local member, instead of
 * {@link MemberlistConfig#metadata()}. Called on the thread that starts the member, and
 * after each {@link Memberlist#updateMetadata()} off the event loop.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface MetadataDelegate {

	/**
	 * Returns the current metadata.
	 * @param limit largest number of bytes
	 * @return the metadata that the other members will see
	 */
	byte[] metadata(int limit);

}
