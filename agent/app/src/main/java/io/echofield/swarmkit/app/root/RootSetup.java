package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.machine.ThisUser;
import java.nio.file.Path;

/** What the package sets up so that the service can have actions run as root. */
public final class RootSetup {
  /** How a command line calls it; only root needs to know. */
  public static final String COMMAND = "act-as-root";

  /** The user of the service, which alone may call it. */
  public static final String CALLER = ThisUser.OF_SERVICE;

  /** Decides what root may do. */
  static final Path CONFIG = Path.of("/etc/echofield/service.yaml");

  private RootSetup() {}
}
