package io.echofield.swarmkit.app;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Through what this node reaches others. What is absent is as the environment says.
 *
 * @param server URL of the proxy without a password, or {@value #NONE}
 * @param passwordFile of the user in the URL
 * @param exceptions hosts that need no proxy, in the form of {@code no_proxy}
 */
public record ProxySetting(
    Optional<String> server, Optional<Path> passwordFile, Optional<String> exceptions) {
  /** Everything is as the environment says. */
  public static final ProxySetting USUAL =
      new ProxySetting(Optional.empty(), Optional.empty(), Optional.empty());

  /** No proxy, whatever the environment says. */
  public static final String NONE = "none";
}
