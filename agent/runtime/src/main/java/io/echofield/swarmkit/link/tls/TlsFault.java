package io.echofield.swarmkit.link.tls;

import static io.echofield.swarmkit.machine.ExceptionCauses.has;

import io.echofield.swarmkit.link.tls.KeyPin.WrongKeyException;
import io.echofield.swarmkit.link.tls.Tls.FileException;
import java.io.IOException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * A TLS failure, explained for an operator.
 *
 * @param next advice for the operator; empty if the reason includes it
 */
public record TlsFault(String reason, String next) {
  /**
   * The JDK's message for a host name mismatch: "(certificate_unknown) No name matching mast
   * found".
   */
  private static final Pattern WRONG_NAME =
      Pattern.compile("(\\(\\w+\\) )?No (subject alternative|name matching).*", Pattern.DOTALL);

  /** The JDK's message for an alert, with its name in RFC 8446, section 6. */
  private static final Pattern ALERT = Pattern.compile(".*Received fatal alert: (\\w+)");

  private static final String CLIENT_CERT_ADVICE =
      "set client_cert and client_key to this node's certificate and key";

  private static final String RENEW_ADVICE = "renew the certificate, or register it there";

  /**
   * Explains a TLS failure. Returns empty if the exception is unrelated to TLS.
   *
   * @param server kind of server that is expected, such as "broker"
   * @param address the server's address
   */
  public static Optional<TlsFault> of(IOException e, String server, String address) {
    return of(e, server, address, Optional.empty());
  }

  /**
   * Whether the next attempt may be offered the right key, because the server may have several
   * {@link ServerKeys}.
   */
  public static boolean mayOfferAnotherKey(Throwable e) {
    return Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
        .anyMatch(cause -> cause instanceof WrongKeyException wrong && !wrong.roundExhausted);
  }

  /**
   * Explains a TLS failure, using what the link presented to the server if {@code client} is
   * present.
   */
  public static Optional<TlsFault> of(
      IOException e, String server, String address, Optional<TlsClient> client) {
    String pinInstead = "; for a " + server + " of your own swarm, give its key as pin=KEY";
    if (e instanceof FileException file) {
      return ofFile(file, server, address);
    }
    Matcher alert = ALERT.matcher(String.valueOf(e.getMessage()));
    if (e instanceof SSLException && alert.matches()) {
      return Optional.of(ofAlert(alert.group(1), "the " + server + " at " + address, client));
    }
    if (has(e, WrongKeyException.class)) {
      return fault(
          "the " + server + " at " + address + " has a key that does not match this link's pin",
          "check the address; if the "
              + server
              + " was set up again, give the link its new pin; if the swarm was, join it with --leave");
    }
    if (has(e, CertificateExpiredException.class)
        || has(e, CertificateNotYetValidException.class)) {
      return fault(
          "the certificate of " + address + " is not valid at this machine's time",
          "check this machine's clock, or renew the " + server + "'s certificate");
    }
    if (has(e, InvalidAlgorithmParameterException.class)) {
      return fault(
          "this machine trusts no certificate authority, so it cannot check the "
              + server
              + " at "
              + address,
          "install the package ca-certificates-java, or set ca_file to the CA certificate");
    }
    if (has(e, CertPathBuilderException.class) || has(e, CertPathValidatorException.class)) {
      return fault(
          "the certificate of " + address + " is from an authority that this link does not trust",
          "set ca_file to the CA certificate" + pinInstead);
    }
    if (e instanceof SSLException && WRONG_NAME.matcher(String.valueOf(e.getMessage())).matches()) {
      return fault(
          "the certificate of " + address + " is for another host name",
          "use a host name listed in the certificate" + pinInstead);
    }
    return e instanceof SSLException
        ? fault(
            "no secure connection to " + address + ": " + e.getMessage(),
            "check that the port speaks TLS and which certificates are trusted")
        : Optional.empty();
  }

  private static Optional<TlsFault> ofFile(FileException file, String server, String address) {
    String message = file.getMessage();
    int separator = message.lastIndexOf("; ");
    String effect =
        file.isClientFile()
            ? "no client certificate for " + address + ": "
            : "cannot check the " + server + " at " + address + ": ";
    return fault(effect + message.substring(0, separator), message.substring(separator + 2));
  }

  private static TlsFault ofAlert(String alert, String server, Optional<TlsClient> client) {
    boolean noCertificate = client.isPresent() && client.get().certificate().isEmpty();
    return switch (alert) {
      case "certificate_required" -> certificateRequired(server);
      case "bad_certificate",
          "unsupported_certificate",
          "certificate_revoked",
          "certificate_expired",
          "certificate_unknown",
          "unknown_ca",
          "access_denied" ->
          noCertificate
              ? certificateRequired(server)
              : new TlsFault(
                  server
                      + " does not accept this link's certificate"
                      + client.map(TlsClient::expiryNote).orElse("")
                      + " ("
                      + alert
                      + ")",
                  RENEW_ADVICE);
      case "no_application_protocol" ->
          new TlsFault(
              server
                  + " does not support the protocol "
                  + client.flatMap(TlsClient::alpn).orElse("of this link"),
              "set alpn to the name that the provider documents");
      case "handshake_failure" ->
          new TlsFault(
              server + " refuses the TLS handshake",
              noCertificate
                  ? "it may require a client certificate: " + CLIENT_CERT_ADVICE
                  : "see its log; it may require another client certificate, or an older TLS");
      default -> new TlsFault(server + " refuses the TLS handshake: " + alert, "see its log");
    };
  }

  private static TlsFault certificateRequired(String server) {
    return new TlsFault(server + " requires a client certificate", CLIENT_CERT_ADVICE);
  }

  /**
   * Explains why a server closed a connection without an answer. Returns empty if that has nothing
   * to do with TLS.
   *
   * @param server such as "the broker at HOST:PORT"
   */
  public static Optional<TlsFault> ofClose(String server, TlsClient client) {
    if (!client.certificateRequested()) {
      return Optional.empty();
    }
    return Optional.of(
        client.certificate().isEmpty()
            ? new TlsFault(
                server + " asks for a client certificate and closes the connection",
                CLIENT_CERT_ADVICE)
            : new TlsFault(
                server
                    + " closed the connection after it received this link's certificate"
                    + client.expiryNote(),
                RENEW_ADVICE));
  }

  /** Explains why a server closed the connection during the handshake. */
  public static TlsFault ofAbortedHandshake(String server, TlsClient client) {
    return client.certificate().isEmpty()
        ? new TlsFault(
            server + " aborted the TLS handshake",
            "it may require a client certificate: " + CLIENT_CERT_ADVICE)
        : new TlsFault(
            server + " does not accept this link's certificate" + client.expiryNote(),
            RENEW_ADVICE);
  }

  private static Optional<TlsFault> fault(String reason, String next) {
    return Optional.of(new TlsFault(reason, next));
  }
}
