package io.echofield.swarmkit.app.links;

import java.util.Optional;

/** What {@link AddressWatch} adds to {@code link.list}, if this machine has lost an address. */
public record AddressFields(Optional<Change> addressChanged) {
  /** The lost address, and the first of the present ones. */
  public record Change(String before, String now) {}
}
