package io.echofield.swarmkit.testkit;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.Message;
import java.util.List;
import java.util.Optional;

/** Creates messages with only the fields that most tests need. */
public final class Messages {
  private Messages() {}

  /** Returns a beacon without a version, far nodes, a card and a manner. */
  public static Message.Beacon beacon(
      Message.Stamp stamp,
      Digests digests,
      long rosterVersion,
      long pauseVersion,
      boolean liveOnly,
      List<Message.Beacon.Lease> leases,
      Optional<HealthReport> health,
      String name,
      Bytes publicKey,
      boolean goodbye) {
    return new Message.Beacon(
        stamp,
        digests,
        rosterVersion,
        pauseVersion,
        liveOnly,
        leases,
        health,
        name,
        publicKey,
        goodbye,
        "",
        List.of(),
        Optional.empty(),
        Message.Beacon.LinkUsage.NONE);
  }
}
