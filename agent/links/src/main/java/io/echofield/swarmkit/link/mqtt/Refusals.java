package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.MqttFault.lasting;
import static io.echofield.swarmkit.link.mqtt.MqttFault.passing;

import io.echofield.swarmkit.link.mqtt.MqttFault.Parties;
import java.util.Optional;

/**
 * Explains the codes with which a broker refuses CONNECT, in words for an operator. Has no side
 * effects. Source of the codes: MQTT 5 section 3.2.2.2, MQTT 3.1.1 section 3.2.2.3.
 */
final class Refusals {
  private static final String LOG = "see its log";

  private Refusals() {}

  /** Describes a CONNACK refusal code; empty if it is not one that brokers send. */
  static Optional<MqttFault> of(int code, Optional<Connack> answer, Parties parties) {
    String broker = parties.broker();
    MqttFault fault =
        switch (code) {
          case 2, 133 ->
              lasting(
                  broker + " does not accept the client id " + parties.clientId(),
                  "allow it there, or set the link's client_id to one that the broker accepts");
          case 4, 5, 134, 135 ->
              new MqttFault(
                  broker + " does not let " + parties.user() + " in",
                  MqttFault.credentials(parties),
                  true,
                  Optional.of(answer.map(Connack::reason).orElse("")));
          case 3, 136, 137, 139 ->
              passing(broker + " is not available now (code " + code + ")", "");
          case 128 -> passing(broker + " refuses the connection without a reason", LOG);
          case 129, 130 ->
              passing(
                  broker + " does not understand this node's CONNECT (code " + code + ")",
                  LOG + "; a newer version of it may help");
          case 131 ->
              lasting(
                  broker + " refuses the connection for an implementation-specific reason", LOG);
          case 1, 132 -> lasting(broker + " speaks neither MQTT 5 nor MQTT 3.1.1", "update it");
          case 138 -> lasting(broker + " has banned this node", "ask the broker's administrator");
          case 140 ->
              lasting(
                  broker + " does not accept password authentication", "enable it on the broker");
          case 144 ->
              lasting(
                  broker + " does not accept this swarm's topics",
                  "allow them there, or set the link's topic_prefix");
          case 149 ->
              lasting(
                  broker + " refuses this node's CONNECT as too large",
                  "raise its maximum packet size");
          case 150, 151 ->
              lasting(broker + " has reached a limit of connections or messages", "raise it there");
          case 153 -> lasting(broker + " does not accept JSON as the last will of a client", LOG);
          case 154 -> lasting(broker + " does not accept a retained last will", LOG);
          case 155 -> lasting(broker + " does not accept a last will with QoS 1", LOG);
          case 156, 157 -> elsewhere(broker, answer.map(Connack::otherServer).orElse(""));
          case 159 -> lasting(broker + " had too many new connections in a short time", "");
          default -> null;
        };
    return Optional.ofNullable(fault).map(known -> quoting(known, answer));
  }

  private static MqttFault elsewhere(String broker, String other) {
    return other.isEmpty()
        ? lasting(
            broker + " no longer serves this node", "ask its administrator for the new address")
        : lasting(broker + " sends this node to " + other, "give the link that address");
  }

  /** Adds the broker's own reason, if it gave one. */
  private static MqttFault quoting(MqttFault fault, Optional<Connack> answer) {
    String words = answer.map(Connack::reason).orElse("");
    return words.isEmpty()
        ? fault
        : new MqttFault(
            fault.reason() + ": \"" + words + "\"", fault.next(), fault.slow(), fault.denial());
  }
}
