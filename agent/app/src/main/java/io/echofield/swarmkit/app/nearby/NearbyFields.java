package io.echofield.swarmkit.app.nearby;

import java.util.List;
import java.util.Optional;

/** What the search for neighbours adds to {@code link.list}, if it is on. */
public record NearbyFields(Optional<Search> nearby) {
  /**
   * The state of the search.
   *
   * @param heard the members whose announcements arrive
   * @param fault empty if it works
   */
  public record Search(
      boolean cutOff,
      List<String> networks,
      List<String> heard,
      String fault,
      List<Unreachable> unreachable) {}

  /** A member that is heard, but cannot be called at the TCP port that it announces. */
  public record Unreachable(String node, String host, int port) {}
}
