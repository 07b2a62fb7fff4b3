package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.machine.ThisUser;
import java.nio.file.Path;

/** Names and paths that the package installs so that the service can run actions as root. */
public final class RootSetup {
  /** The internal command that starts the root process. */
  public static final String COMMAND = "act-as-root";

  /** The service's user, which is the only one allowed to call the root process. */
  public static final String CALLER = ThisUser.SERVICE_USER;

  /** The configuration file that defines what the root process may do. */
  static final Path CONFIG = Path.of("/etc/echofield/service.yaml");

  private RootSetup() {}
}
