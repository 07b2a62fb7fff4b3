package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.MqttFault.persistent;
import static io.echofield.swarmkit.link.mqtt.MqttFault.temporary;

import io.echofield.swarmkit.link.mqtt.MqttFault.Parties;
import java.util.Optional;

/**
 * Explains the codes with which a broker refuses CONNECT, in words for an operator. Has no side
 * effects. Source of the codes: MQTT 5 section 3.2.2.2, MQTT 3.1.1 section 3.2.2.3.
 */
final class Refusals {
  private static final String SEE_LOG_ADVICE = "see its log";

  private Refusals() {}

  /** Describes a CONNACK refusal code; empty if it is not one that brokers send. */
  static Optional<MqttFault> of(int code, Optional<Connack> connack, Parties parties) {
    String broker = parties.broker();
    MqttFault fault =
        switch (code) {
          case 2, 133 ->
              persistent(
                  broker + " does not accept the client id " + parties.clientId(),
                  "allow it there, or set the link's client_id to one that the broker accepts");
          case 4, 5, 134, 135 ->
              new MqttFault(
                  broker + " does not let " + parties.user() + " in",
                  MqttFault.credentialsAdvice(parties),
                  true,
                  Optional.of(connack.map(Connack::reason).orElse("")));
          case 3, 136, 137, 139 ->
              temporary(broker + " is not available now (code " + code + ")", "");
          case 128 ->
              temporary(broker + " refuses the connection without a reason", SEE_LOG_ADVICE);
          case 129, 130 ->
              temporary(
                  broker + " does not understand this node's CONNECT (code " + code + ")",
                  SEE_LOG_ADVICE + "; a newer version of it may help");
          case 131 ->
              persistent(
                  broker + " refuses the connection for an implementation-specific reason",
                  SEE_LOG_ADVICE);
          case 1, 132 -> persistent(broker + " speaks neither MQTT 5 nor MQTT 3.1.1", "update it");
          case 138 ->
              persistent(broker + " has banned this node", "ask the broker's administrator");
          case 140 ->
              persistent(
                  broker + " does not accept password authentication", "enable it on the broker");
          case 144 ->
              persistent(
                  broker + " does not accept this swarm's topics",
                  "allow them there, or set the link's topic_prefix");
          case 149 ->
              persistent(
                  broker + " refuses this node's CONNECT as too large",
                  "raise its maximum packet size");
          case 150, 151 ->
              persistent(
                  broker + " has reached a limit of connections or messages", "raise it there");
          case 153 ->
              persistent(
                  broker + " does not accept JSON as the last will of a client", SEE_LOG_ADVICE);
          case 154 -> persistent(broker + " does not accept a retained last will", SEE_LOG_ADVICE);
          case 155 ->
              persistent(broker + " does not accept a last will with QoS 1", SEE_LOG_ADVICE);
          case 156, 157 -> ofRedirect(broker, connack.map(Connack::serverReference).orElse(""));
          case 159 -> persistent(broker + " had too many new connections in a short time", "");
          default -> null;
        };
    return Optional.ofNullable(fault).map(known -> withBrokerReason(known, connack));
  }

  private static MqttFault ofRedirect(String broker, String other) {
    return other.isEmpty()
        ? persistent(
            broker + " no longer serves this node", "ask its administrator for the new address")
        : persistent(broker + " redirects this node to " + other, "give the link that address");
  }

  /** Adds the broker's own reason, if it gave one. */
  private static MqttFault withBrokerReason(MqttFault fault, Optional<Connack> connack) {
    String brokerReason = connack.map(Connack::reason).orElse("");
    return brokerReason.isEmpty()
        ? fault
        : new MqttFault(
            fault.reason() + ": \"" + brokerReason + "\"",
            fault.advice(),
            fault.isPersistent(),
            fault.denial());
  }
}
