package io.echofield.swarmkit.app.folder;

import io.echofield.swarmkit.core.sync.Message;
import java.util.Optional;

/** The version of this program, which beacons and caches name. */
public final class ProgramVersion {
  private ProgramVersion() {}

  /** From the jar's manifest; empty when run from a folder of classes. */
  public static String text() {
    return Optional.ofNullable(ProgramVersion.class.getPackage().getImplementationVersion())
        .filter(Message.Beacon::isVersion)
        .orElse("");
  }
}
