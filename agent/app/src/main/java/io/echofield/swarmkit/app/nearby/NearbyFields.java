package io.echofield.swarmkit.app.nearby;

import java.util.List;
import java.util.Optional;

/** The fields that neighbour discovery adds to {@code link.list}, if it is enabled. */
public record NearbyFields(Optional<Search> nearby) {
  /**
   * The state of neighbour discovery.
   *
   * @param heard the members whose announcements arrive
   * @param fault the latest error; empty if discovery works
   */
  public record Search(
      boolean cutOff,
      List<String> networks,
      List<String> heard,
      String fault,
      List<Unreachable> unreachable) {}

  /** A member whose announcements arrive, but whose announced TCP port is unreachable. */
  public record Unreachable(String node, String host, int port) {}
}
