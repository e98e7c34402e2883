package io.membership.leadership.internal.voter;

import java.nio.file.Path;

/**
 * Settings of a voter.
 *
 * @param expect number of voters that found the group
 * @param bindHost address to bind to
 * @param announcedHost address to announce; empty for the address of the member
 * @param port port to bind to
 * @param storage directory of the log
 */
public record VoterSettings(int expect, String bindHost, String announcedHost, int port, Path storage) {
}
