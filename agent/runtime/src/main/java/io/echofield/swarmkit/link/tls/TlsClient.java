package io.echofield.swarmkit.link.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/**
 * The client's side of a TLS handshake, used to diagnose connection failures.
 *
 * @param certificate the client certificate, if any
 * @param certificateRequested whether the server asked for a certificate, as far as known
 * @param alpn the protocol that the link asked for
 */
public record TlsClient(
    Optional<X509Certificate> certificate, boolean certificateRequested, Optional<String> alpn) {

  /** Returns {@code ", which expired on DATE"}, or an empty string if the certificate is valid. */
  String expiryNote() {
    return certificate
        .map(own -> own.getNotAfter().toInstant())
        .filter(end -> end.isBefore(Instant.now()))
        .map(end -> ", which expired on " + end.toString().substring(0, 10))
        .orElse("");
  }
}
