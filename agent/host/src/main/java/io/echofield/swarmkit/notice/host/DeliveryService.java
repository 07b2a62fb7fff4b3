package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;

/** Passes alerts to a kind of server. Any thread. */
@FunctionalInterface
interface DeliveryService {
  /** As {@link io.echofield.swarmkit.notice.AlertSender#send}; the caller enforces the deadline. */
  String send(Address to, Alert alert) throws DeliveryException;

  /** As {@link io.echofield.swarmkit.notice.AlertSender#only}. */
  default DeliveryService only(String receiver) {
    return this;
  }
}
