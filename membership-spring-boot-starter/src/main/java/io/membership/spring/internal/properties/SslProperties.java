package io.membership.spring.internal.properties;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * TLS between members.
 *
 * @param bundle Name of an SSL bundle, as in spring.ssl.bundle.pem.NAME. With it, all
 * traffic between members uses TCP and TLS, and each side must present a certificate that
 * the other trusts. Set it on all members or on none. Requires the dependency
 * io.netty:netty-handler.
 * @param peerName Name that the certificates of all members share, such as
 * members.example.org. The member refuses certificates without it. Set it where the
 * authority also signs certificates for non-members.
 * @param verifyAddress Whether the certificate of each member must name its IP address.
 * Set it to true where the addresses of the members are fixed, so that a stolen
 * certificate is useless on another host.
 */
public record SslProperties(@Nullable String bundle, @Nullable String peerName,
		@DefaultValue("false") boolean verifyAddress) {

}
