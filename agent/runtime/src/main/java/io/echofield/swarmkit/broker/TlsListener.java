package io.echofield.swarmkit.broker;

import java.nio.file.Path;

/**
 * The broker's encrypted listener for other machines.
 *
 * @param bind any address of this machine; {@code 0.0.0.0} and {@code ::} both mean all addresses,
 *     IPv4 and IPv6
 * @param port 1 to 65,535, or 0 for a free one
 * @param keyStore absolute path of a PKCS12 file; the broker reads it again when it changes
 * @param password of the key store and its key
 */
public record TlsListener(String bind, int port, Path keyStore, String password) {
  public TlsListener {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("broker TLS port must be 0 to 65535 but was " + port);
    }
    if (!keyStore.isAbsolute()) {
      throw new IllegalArgumentException("key store must be an absolute path but was " + keyStore);
    }
  }

  /** Returns a description without the password. */
  @Override
  public String toString() {
    return "TLS on " + bind + ":" + port + " with " + keyStore;
  }
}
