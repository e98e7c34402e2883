package io.membership.remedies;

/**
 * The reason why a step is held back.
 *
 * @param brake the name of the limit that applies
 * @param reason a human-readable explanation
 */
record Hold(String brake, String reason) {

}
