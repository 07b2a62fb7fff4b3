package io.echofield.swarmkit.app.links;

import java.util.Optional;

/**
 * The fields that {@link AddressWatch} adds to {@code link.list} if this machine has lost an IP
 * address.
 */
public record AddressFields(Optional<Change> addressChanged) {
  /** The lost IP address and the first of the current addresses. */
  public record Change(String before, String now) {}
}
