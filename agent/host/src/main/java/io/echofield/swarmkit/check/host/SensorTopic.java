package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.setting.BrokerAddress;
import java.util.Optional;

/**
 * Where the values of a sensor are published.
 *
 * @param broker empty for the embedded broker
 * @param field the keys and array indexes that lead to the value in a JSON payload, joined by dots;
 *     empty if the payload is the value
 */
public record SensorTopic(Optional<BrokerAddress> broker, String topic, Optional<String> field) {
  /** Returns a one-line description. */
  public String text() {
    return topic
        + field.map(" field "::concat).orElse("")
        + broker.map(address -> " at " + address.text()).orElse("");
  }
}
