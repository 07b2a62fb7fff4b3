package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;

/** Delivers alerts to one kind of service, such as ntfy or SMTP. Thread-safe. */
@FunctionalInterface
interface DeliveryService {
  /**
   * Sends an alert like {@link io.echofield.swarmkit.notice.AlertSender#send}; the caller enforces
   * the deadline.
   */
  String send(Address to, Alert alert) throws DeliveryException;

  /**
   * Returns a service restricted to one recipient; see {@link
   * io.echofield.swarmkit.notice.AlertSender#forRecipient}.
   */
  default DeliveryService only(String receiver) {
    return this;
  }
}
