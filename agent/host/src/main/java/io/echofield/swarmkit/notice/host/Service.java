package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.WayException;

/** Passes notices to a kind of server. Any thread. */
@FunctionalInterface
interface Service {
  /** As {@link io.echofield.swarmkit.notice.Way#send}; the caller keeps the deadline. */
  String send(Address to, Notice notice) throws WayException;

  /** As {@link io.echofield.swarmkit.notice.Way#only}. */
  default Service only(String receiver) {
    return this;
  }
}
