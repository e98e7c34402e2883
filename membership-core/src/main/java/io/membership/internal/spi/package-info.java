/**
 * All that a module may use of the core beyond its API. This is not public API: it can
 * change in any release, so all artifacts must have the same version.
 * <ul>
 * <li>The member: {@code InternalMembership}, {@code InternalMemberlist},
 * {@code InternalCluster}, and the values and exceptions of their operations.</li>
 * <li>Extending the protocol: a {@code ProtocolExtension} acts through its
 * {@code ExtensionHost} and receives through its {@code ExtensionHandler}.</li>
 * <li>The event loop and other threads: {@code NodeRuntime}, {@code LoopCalls},
 * {@code Mailbox}, {@code Subscribers}, {@code Futures} and the executors.</li>
 * <li>Bytes of peers: {@code ByteReader}, {@code ByteWriter}, {@code WireException},
 * {@code MemoryBudget}, and the {@code msgpack} package for the agent's RPC.</li>
 * <li>Text and settings: {@code SafeText}, {@code Secrets} and {@code SettingRules}.</li>
 * <li>Seeds: {@code AnnouncingSeedProvider} and {@code CompositeSeedProvider}.</li>
 * </ul>
 */
@NullMarked
package io.membership.internal.spi;

import org.jspecify.annotations.NullMarked;
