package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Notice;

/** Passes notices to a kind of server. Any thread. */
@FunctionalInterface
interface DeliveryService {
  /**
   * As {@link io.echofield.swarmkit.notice.NoticeSender#send}; the caller enforces the deadline.
   */
  String send(Address to, Notice notice) throws DeliveryException;

  /** As {@link io.echofield.swarmkit.notice.NoticeSender#only}. */
  default DeliveryService only(String receiver) {
    return this;
  }
}
