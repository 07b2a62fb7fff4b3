package io.echofield.swarmkit.link.http;

import static io.echofield.swarmkit.machine.ExceptionCauses.has;

import io.echofield.swarmkit.link.LineMode;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.RoundTrip;
import io.echofield.swarmkit.link.http.HttpFrame.MalformedException;
import io.echofield.swarmkit.link.http.HttpWire.Code;
import io.echofield.swarmkit.link.tls.TlsFault;
import io.echofield.swarmkit.web.LoginPage;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * The reason why an HTTP call failed, with advice for the operator.
 *
 * @param advice advice for the operator; empty if waiting is enough
 * @param isPersistent whether a quick retry is pointless because someone has to change something
 *     first
 * @param denial see {@code Link.denial}
 */
record HttpFault(String reason, String advice, boolean isPersistent, Optional<String> denial) {
  /** HTTP status for a body that is too long for a server or proxy. */
  static final int TOO_LARGE = 413;

  HttpFault(String reason, String advice, boolean isPersistent) {
    this(reason, advice, isPersistent, Optional.empty());
  }

  /** Returns a persistent failure: it needs intervention, so a quick retry is pointless. */
  static HttpFault persistent(String reason, String advice) {
    return new HttpFault(reason, advice, true);
  }

  /** Returns a temporary failure, after which a quick retry may succeed. */
  static HttpFault temporary(String reason, String advice) {
    return new HttpFault(reason, advice, false);
  }

  /** Names a slow link as the likely cause of a failed attempt, unless the cause is known. */
  HttpFault withSlowLinkHint(LineSpeed speed) {
    Optional<RoundTrip> trip = speed.slowRoundTrip();
    return isPersistent || trip.isEmpty()
        ? this
        : temporary(LineMode.explain(reason, trip.get()), LineMode.ADVICE);
  }

  private static final int OK = 200;
  private static final int MESSAGE_CHARACTERS_MAX = 200;

  static final HttpFault STOPPED = temporary("stopped", "");

  private static final String CHECK_ADDRESS =
      "check the address; the other node needs http.links, see docs/links.md";

  /** Thrown when an HTTP call fails. */
  static final class CallException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient HttpFault fault;
    private final int status;

    CallException(HttpFault fault, int status) {
      this(fault, status, null);
    }

    CallException(HttpFault fault, int status, Throwable cause) {
      super(fault.reason(), cause);
      this.fault = fault;
      this.status = status;
    }

    HttpFault fault() {
      return fault;
    }

    /** Whether the hub itself refused the call. */
    boolean isRefusal() {
      return status == OK;
    }

    /** Returns the HTTP status, or 0 if there was no answer. */
    int status() {
      return status;
    }

    /** Whether the failure was a timeout. */
    boolean isTimeout() {
      return HttpFault.isTimeout(getCause());
    }

    /** Whether no connection could be made. */
    boolean isUnreachable() {
      // ConnectException also covers an unknown host name.
      return getCause() instanceof ConnectException
          || getCause() instanceof HttpConnectTimeoutException
          || getCause() instanceof NoRouteToHostException;
    }
  }

  /**
   * Describes a call that received no valid response.
   *
   * @param proxy the proxy in use; empty if there is none
   */
  static HttpFault ofCall(Throwable e, String address, String proxy) {
    if (e instanceof MalformedException) {
      return persistent(
          address + " does not answer as a node: " + safeMessage(e),
          CHECK_ADDRESS
              + (address.startsWith("http:")
                  ? "; if a browser shows a login page there, log in first"
                  : ""));
    }
    if (!proxy.isEmpty() && String.valueOf(e.getMessage()).contains("authentication")) {
      return persistent(
          "the proxy " + proxy + " does not accept this node's user name and password",
          "correct them in the variable that names the proxy");
    }
    if (!proxy.isEmpty() && String.valueOf(e.getMessage()).contains("tunnel")) {
      return persistent(
          "the proxy " + proxy + " does not let this node through: " + safeMessage(e),
          "have it allow " + address + ", or name the host in NO_PROXY");
    }
    Optional<TlsFault> tls =
        e instanceof IOException io ? TlsFault.of(io, "node", address) : Optional.empty();
    if (tls.isPresent()) {
      // Over TLS, a captive portal shows up as a wrong certificate.
      String login = has(e, CertificateException.class) ? LoginPage.CAPTIVE_PORTAL_HINT : "";
      return new HttpFault(
          tls.get().reason(), tls.get().next() + login, !TlsFault.mayOfferAnotherKey(e));
    }
    String endpoint = proxy.isEmpty() ? address : "the proxy " + proxy;
    if (has(e, UnresolvedAddressException.class) || has(e, UnknownHostException.class)) {
      return temporary(
          "the host name of " + endpoint + " is not known",
          "check the name, or the name service of this machine");
    }
    if (isTimeout(e)) {
      return temporary(
          "no answer from " + endpoint + " in time",
          "check the network between this node and the other one, and the address");
    }
    return switch (e) {
      case NoRouteToHostException _ ->
          temporary("no route to " + endpoint, "check that it is on, the network, and the address");
      case ConnectException _ ->
          temporary(
              "nothing listens on " + endpoint,
              "start the other node with http.links, or correct the address");
      default ->
          temporary(
              "the call to " + endpoint + " was interrupted: " + safeMessage(e),
              address.startsWith("http:")
                  ? "check that the other node is running; this port may require https://"
                  : "check that the other node is running");
    };
  }

  /** The client's own timeout ends with the headers, so a slow body raises another exception. */
  private static boolean isTimeout(Throwable e) {
    return e instanceof HttpTimeoutException || e instanceof TimeoutException;
  }

  /** Describes an error status from a web server or proxy, rather than from the hub. */
  static HttpFault ofStatus(int status, Optional<String> location, String address) {
    Optional<LoginPage> login = LoginPage.of(status, location, address);
    if (login.isPresent()) {
      return temporary(
          LoginPage.REASON + " and does not let this node through to " + address,
          login.get().advice("the link"));
    }
    String statusMessage = address + " answers with HTTP status " + status;
    return switch (status) {
      case 301, 302, 303, 307, 308 ->
          persistent(
              address
                  + " redirects"
                  + location.map(to -> ": " + LoginPage.printable(to)).orElse(""),
              "give the link that address");
      case 400 ->
          persistent(
              statusMessage,
              "see the log of the server there; it may require a client certificate: give the link"
                  + " client_cert and client_key");
      case 401 ->
          persistent(
              address + " requires a user name and a password",
              "check username and password_file of this link");
      case 407 ->
          persistent(
              "the proxy on the way to " + address + " requires a password",
              "write it into the variable that names the proxy: http://USER:PASSWORD@PROXY:PORT");
      case 403, 404, 405 -> persistent(statusMessage, CHECK_ADDRESS);
      case TOO_LARGE ->
          temporary(
              address + " rejects requests of this size",
              "let the proxy there accept bodies of 64 kB or more");
      case 502, 503, 504 ->
          temporary(
              statusMessage + ": the proxy cannot reach the node",
              "check that the node behind it is running");
      default -> temporary(statusMessage, "see the log of the server there");
    };
  }

  /** Describes a rejection by the hub itself. */
  static HttpFault ofCode(Code code, String address) {
    return switch (code) {
      case STRANGER ->
          new HttpFault(
              "the node at " + address + " does not know this node as a member of its swarm",
              "check that both belong to one swarm: echofield swarm members",
              true,
              Optional.of(""));
      case UNKNOWN -> temporary("the node at " + address + " restarted", "");
      case FULL -> temporary("the node at " + address + " has too many connections", "");
      case MALFORMED ->
          persistent(
              "the node at " + address + " uses a different version of the link protocol",
              "upgrade the older node");
      case DONE -> throw new IllegalArgumentException("no fault");
    };
  }

  /**
   * Returns the exception's message, sanitised and truncated, because it may contain untrusted
   * input such as a malformed header.
   */
  private static String safeMessage(Throwable e) {
    String text = String.valueOf(e.getMessage()).replaceAll("[^ -~]", "?");
    return text.length() <= MESSAGE_CHARACTERS_MAX
        ? text
        : text.substring(0, MESSAGE_CHARACTERS_MAX) + "...";
  }
}
