package io.echofield.swarmkit.app;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Proxy settings for outgoing connections. Empty values fall back to the environment variables.
 *
 * @param server URL of the proxy without a password, or {@value #NONE}
 * @param passwordFile the file with the password of the user in the URL
 * @param exceptions hosts that need no proxy, in the form of {@code no_proxy}
 */
public record ProxySetting(
    Optional<String> server, Optional<Path> passwordFile, Optional<String> exceptions) {
  /** The server value that disables the proxy, regardless of the environment. */
  public static final String NONE = "none";
}
