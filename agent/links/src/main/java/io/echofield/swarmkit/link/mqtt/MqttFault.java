package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.broker.AlertTopics;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.LineMode;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.RoundTrip;
import io.echofield.swarmkit.link.mqtt.DialledSocket.NoTlsException;
import io.echofield.swarmkit.link.mqtt.Dialler.NoAnswerException;
import io.echofield.swarmkit.link.mqtt.WebSocketStreams.NoWebSocketException;
import io.echofield.swarmkit.link.proxy.ProxyException;
import io.echofield.swarmkit.link.tls.TlsClient;
import io.echofield.swarmkit.link.tls.TlsFault;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * The reason why an MQTT link has no working connection, with advice for the operator.
 *
 * @param advice advice for the operator; empty if waiting is enough
 * @param isPersistent whether a quick retry is pointless because someone has to change something
 *     first
 * @param denial see {@code Link.denial}
 */
record MqttFault(String reason, String advice, boolean isPersistent, Optional<String> denial) {
  // Reason codes of MQTT 5 (section 2.4).
  static final int NOT_AUTHORIZED = 135;
  static final int TAKEN_OVER = 142;

  /** The JDK's message for a write after the server closed the connection. */
  private static final String BROKEN_PIPE = "Broken pipe";

  /** Paho's code for a timeout. */
  static final int NO_ANSWER = 32_000;

  static final MqttFault STOPPED = temporary("stopped", "");
  static final MqttFault DROPPED =
      temporary("the connection was lost before the broker answered", "");
  static final MqttFault TOO_LARGE =
      temporary("the broker limits the message size; the node now sends smaller messages", "");
  static final MqttFault SUSPENDED = temporary("this node hangs", "check its disk");

  MqttFault(String reason, String advice, boolean isPersistent) {
    this(reason, advice, isPersistent, Optional.empty());
  }

  /** Returns a persistent failure: it needs intervention, so a quick retry is pointless. */
  static MqttFault persistent(String reason, String advice) {
    return new MqttFault(reason, advice, true);
  }

  /** Returns a temporary failure, after which a quick retry may succeed. */
  static MqttFault temporary(String reason, String advice) {
    return new MqttFault(reason, advice, false);
  }

  /** Returns the reason and the advice in one line. */
  String text() {
    return advice.isEmpty() ? reason : reason + "; " + advice;
  }

  /**
   * Appends a note that the link is trying other addresses, if the failure affects only some of
   * them.
   *
   * @param addresses all addresses of the link
   */
  MqttFault withFailoverHint(List<MqttLinkSettings.Address> addresses) {
    long named = addresses.stream().filter(address -> reason.contains(address.text())).count();
    return named > 0 && named < addresses.size()
        ? new MqttFault(reason + "; trying the other addresses", advice, isPersistent, denial)
        : this;
  }

  /**
   * Suggests a duplicate client ID if there is no other advice: a broker closes the older of two
   * connections with the same client ID, mostly without a reason.
   *
   * @param clientId the configured client ID, if any
   */
  MqttFault withClientIdHint(Optional<String> clientId) {
    return advice.isEmpty() && clientId.isPresent()
        ? new MqttFault(
            reason,
            "does another node use the client id " + clientId.get() + "? give each its own",
            isPersistent)
        : this;
  }

  /** Names a slow link as the likely cause of a failed attempt, unless the cause is known. */
  MqttFault withSlowLinkHint(LineSpeed speed) {
    Optional<RoundTrip> trip = speed.slowRoundTrip();
    if (isPersistent || trip.isEmpty()) {
      return this;
    }
    return temporary(
        LineMode.explain(reason, trip.get()),
        LineMode.ADVICE + "; if this lasts, check the port and the broker's login timeout");
  }

  /** How a link logs in. */
  enum Login {
    ANONYMOUS,
    /** Logs in with a user name and a password file. */
    USER,
    /** Logs in with credentials derived from the swarm's keys. */
    MEMBER,
    /** Like {@link #USER}, but the password has leading or trailing whitespace. */
    USER_WITH_WHITESPACE
  }

  /**
   * The client and the broker, for use in messages.
   *
   * @param client supplies the link's TLS client details; empty without TLS
   */
  record Parties(
      String address,
      String clientId,
      String user,
      Login login,
      Optional<Supplier<TlsClient>> client) {
    Parties withAddress(String other) {
      return new Parties(other, clientId, user, login, client);
    }

    /** Describes the login identity for use in error messages. */
    @Override
    public String user() {
      return login == Login.ANONYMOUS && hasCertificate() ? "this link's certificate" : user;
    }

    boolean tls() {
      return client.isPresent();
    }

    /** Whether the link logs in with a certificate. */
    boolean hasCertificate() {
      return client.flatMap(presented -> presented.get().certificate()).isPresent();
    }

    String broker() {
      return "the broker at " + address;
    }
  }

  /** Describes a failure in a layer below MQTT: TCP, proxy, TLS or WebSocket. */
  static MqttFault ofDial(IOException e, Parties parties) {
    return switch (e) {
      case ProxyException refused ->
          new MqttFault(refused.getMessage(), refused.advice(), refused.isPermanent());
      case NoAnswerException none -> ofEachAddress(none, parties);
      case NoWebSocketException none -> none.fault(parties.address(), parties.tls());
      case NoTlsException none -> ofMissingTls(none, parties);
      default ->
          TlsFault.of(e, "broker", parties.address(), parties.client().map(Supplier::get))
              .map(tls -> new MqttFault(tls.reason(), tls.next(), !TlsFault.mayOfferAnotherKey(e)))
              .orElseGet(() -> ofNetwork(e, parties.address()));
    };
  }

  private static MqttFault ofEachAddress(NoAnswerException none, Parties parties) {
    List<MqttFault> faults = new ArrayList<>();
    none.failures()
        .forEach(
            (address, failure) -> faults.add(ofDial(failure, parties.withAddress(address.text()))));
    return new MqttFault(
        faults.stream().map(MqttFault::reason).distinct().collect(Collectors.joining("; ")),
        faults.getFirst().advice(),
        faults.stream().allMatch(MqttFault::isPersistent));
  }

  private static MqttFault ofMissingTls(NoTlsException e, Parties parties) {
    Optional<TlsClient> client = parties.client().map(Supplier::get);
    // The server does speak TLS if it requested a certificate, or closed while this node was
    // writing.
    boolean answered =
        client.filter(TlsClient::certificateRequested).isPresent()
            || BROKEN_PIPE.equals(e.getMessage());
    if (answered && client.isPresent()) {
      return persistent(TlsFault.ofAbortedHandshake(parties.broker(), client.get()));
    }

    // Behind a proxy, a slow link looks like a silent server. The next attempt waits longer.
    return new MqttFault(
        parties.address() + " does not answer with TLS",
        "check the address and the port; this port may require mqtt://"
            + (client.flatMap(TlsClient::alpn).isPresent() ? " or another alpn" : ""),
        !Dialler.isTimeout(e));
  }

  private static MqttFault ofNetwork(IOException e, String address) {
    return switch (e) {
      case UnknownHostException _ ->
          temporary(
              "the host name of " + address + " is not known",
              "check the name, or the name service of this machine");
      case ConnectException _ ->
          temporary(
              "nothing listens on " + address, "start the broker there or correct the address");
      case SocketTimeoutException _ ->
          temporary(
              "no answer from " + address + " in time",
              "check that the broker's machine is on, the network to it, and its address");
      case NoRouteToHostException _ ->
          temporary(
              "no route to " + address,
              "check that its machine is on, the network, and the address");
      default -> temporary("cannot connect to " + address + ": " + e.getMessage(), "");
    };
  }

  /** Returns the fault if a broker accepted this node but did not answer correctly afterwards. */
  static MqttFault ofConnect(BrokerConnection.ConnectException e, Parties parties) {
    return ofKnownBroker(e.code(), e, Optional.empty(), parties);
  }

  /**
   * Describes a failure at an address where a broker has answered before, so that the port cannot
   * be wrong.
   */
  static MqttFault ofKnownBroker(
      int code, BrokerConnection.ConnectException e, Optional<Connack> connack, Parties parties) {
    return Refusals.of(code, connack, parties)
        .or(() -> ofTlsAlert(e, parties))
        .orElseGet(() ->
            temporary(
                parties.broker()
                    + " does not answer"
                    + (code == NO_ANSWER ? "" : ": " + e.getMessage()),
                "the broker may be hung: check its log, or restart it"));
  }

  /**
   * Returns the fault if CONNECT was refused or not answered.
   *
   * @param code the broker's reason code if it sent one, otherwise Paho's
   * @param connack the broker's CONNACK, if any
   */
  static MqttFault ofConnect(
      int code, BrokerConnection.ConnectException e, Optional<Connack> connack, Parties parties) {
    return Refusals.of(code, connack, parties)
        .or(() -> ofTlsAlert(e, parties))
        .or(() -> ofClose(code, parties))
        .orElseGet(() ->
            temporary(
                parties.address()
                    + " does not answer as an MQTT broker: "
                    + (code == ProtocolChoice.CONNECTION_LOST
                        ? "it closes the connection"
                        : e.getMessage()),
                "check that the address is that of an MQTT broker" + schemeHint(parties)));
  }

  /**
   * Returns the fault if the server ended the connection with a TLS alert. With TLS 1.3 a server
   * checks the client's certificate after the handshake.
   */
  private static Optional<MqttFault> ofTlsAlert(
      BrokerConnection.ConnectException e, Parties parties) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException alert && parties.tls()) {
        return TlsFault.of(alert, "broker", parties.address(), parties.client().map(Supplier::get))
            .map(MqttFault::persistent);
      }
    }
    return Optional.empty();
  }

  private static Optional<MqttFault> ofClose(int code, Parties parties) {
    return code == NO_ANSWER
        ? Optional.empty()
        : parties
            .client()
            .flatMap(client -> TlsFault.ofClose(parties.broker(), client.get()))
            .map(fault ->
                temporary(
                    fault.reason(),
                    (parties.hasCertificate() ? credentialsAdvice(parties) : fault.next())
                        // The failure is temporary, because the broker may just require another
                        // MQTT version.
                        + schemeHint(parties)));
  }

  private static MqttFault persistent(TlsFault fault) {
    return persistent(fault.reason(), fault.next());
  }

  /** Returns a hint about another scheme that the port may require; empty if none is likely. */
  private static String schemeHint(Parties parties) {
    if (!parties.tls()) {
      return "; this port may require mqtts://";
    }
    return parties.address().endsWith(":443")
        ? "; this port may require wss://, or an alpn that the provider documents"
        : "";
  }

  /** Describes a broker whose maximum packet size is too small for this swarm. */
  static MqttFault ofSmallPackets(Topics topics, Parties parties) {
    int bytesNeeded =
        LinkLimits.FRAME_BYTES_MIN + ConnectionLimits.ENVELOPE_BYTES + topics.bytesMax();
    return persistent(
        parties.broker() + " does not accept packets of " + bytesNeeded + " bytes",
        "raise its maximum packet size");
  }

  /** Describes a broker that accepts messages but delivers none, not even this node's own. */
  static MqttFault ofSilence(Parties parties) {
    return persistent(
        parties.broker() + " accepts this node's messages but delivers none to it",
        permissionsAdvice());
  }

  /** Describes the loss of an established connection. */
  static MqttFault ofLoss(int code, String why, Parties parties) {
    if (ReasonCodes.isLimit(code)) {
      return ofRateLimit("closed the connection (reason " + code + ")", parties);
    }
    if (code == TAKEN_OVER) {
      return persistent(
          "another client took over the id " + parties.clientId(),
          "look for a second agent with this node's data folder, or a copy of it");
    }
    if (code == NOT_AUTHORIZED) {
      return temporary("the broker closed the connection: not authorised", permissionsAdvice());
    }
    String detail = code > 0 ? why + " (reason " + code + ")" : why;
    return temporary("connection to " + parties.address() + " lost: " + detail, "");
  }

  /** Describes a rate limit or quota; {@code effect} says what the broker does about it. */
  static MqttFault ofRateLimit(String effect, Parties parties) {
    return temporary(
        parties.broker() + " is at a rate limit or quota and " + effect,
        "nodes slow down and retry; if this lasts, raise the broker's limit");
  }

  static MqttFault ofDeniedSubscription(String filter, int code, Parties parties) {
    if (ReasonCodes.isLimit(code)) {
      return temporary(
          parties.broker() + " is at a rate limit or quota and refuses the subscription " + filter,
          "nodes retry; if this lasts, raise the broker's limit: a node needs up to "
              + Topics.SUBSCRIPTIONS_MAX
              + " subscriptions");
    }
    return new MqttFault(
        "the broker does not let " + parties.user() + " read " + filter + " (reason " + code + ")",
        permissionsAdvice(),
        true,
        Optional.of(""));
  }

  static MqttFault ofDeniedPublish(String topic, Parties parties) {
    return new MqttFault(
        "the broker does not let " + parties.user() + " publish " + topic,
        permissionsAdvice(),
        true,
        Optional.of(""));
  }

  /** Describes an alert topic that the swarm's own broker does not accept. */
  static MqttFault ofForbiddenAlertTopic(String topic) {
    return persistent(
        "the swarm's own broker accepts no notices on " + topic,
        "choose a topic that begins with " + AlertTopics.PREFIX);
  }

  static String credentialsAdvice(Parties parties) {
    if (parties.hasCertificate()) {
      return "check there that the certificate is active and may connect with the client id "
          + parties.clientId()
          + " and a last will; else give the link the client_id that it belongs to";
    }
    return switch (parties.login()) {
      case MEMBER ->
          "check on the broker's node that this node is still a member: echofield swarm"
              + " members; if so,"
              + " check that the broker belongs to this swarm; if not, invite it again there";
      case USER -> "check the user name and the password file of this link";
      case USER_WITH_WHITESPACE ->
          "the password in this link's file begins or ends with a space: remove it if"
              + " unintended, otherwise check the user name";
      case ANONYMOUS ->
          "give the link a user name and a password file, or, if the broker belongs to your swarm,"
              + " add swarm=true to the link";
    };
  }

  private static String permissionsAdvice() {
    return "if it belongs to your swarm add swarm=true to the link, else allow these topics on the broker";
  }
}
