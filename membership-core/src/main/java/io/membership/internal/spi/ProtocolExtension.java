package io.membership.internal.spi;

/**
 * Handles the extension messages of reliable topics and state channels, which an optional
 * module implements. A member has at most one extension, and announces that it has one,
 * so that members without one are not sent such messages.
 */
public interface ProtocolExtension {

	/**
	 * Creates the handler for one run of the member. Called each time the member starts,
	 * and immediately if the extension is added to a running member. May be called on any
	 * thread.
	 * @param context the parts of that run that the extension may use
	 * @return the handler for that run
	 */
	ExtensionHandler start(ExtensionHost context);

}
