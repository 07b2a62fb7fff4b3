package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.TlsListener;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.tls.KeyPin;
import io.echofield.swarmkit.link.tls.ServerKey;
import io.echofield.swarmkit.link.tls.ServerKeys;
import io.echofield.swarmkit.link.tls.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLSocket;

/**
 * The broker's own key, by which members recognise it.
 *
 * @param pin SHA-256 of the public key, see {@link KeyPin#pinOf}
 * @param allPins the pins of this key and of all inherited keys
 */
record OwnKey(Bytes pin, List<Bytes> allPins) {
  private static final int HANDSHAKE_MILLIS_MAX = 10_000;

  /**
   * Reads and validates the key store in advance. With a bad key store, the broker would fail
   * without an explanation and leak threads.
   *
   * @throws BrokerException if the file is missing, damaged or empty, or has another password
   */
  static OwnKey of(TlsListener listener) throws BrokerException {
    try {
      List<Bytes> pins =
          ServerKeys.read(listener.keyStore(), listener.password()).stream()
              .map(ServerKey::pin)
              .toList();
      if (pins.isEmpty()) {
        throw new BrokerException(Reason.FAILED, listener.keyStore() + " holds no private key");
      }
      return new OwnKey(pins.getFirst(), pins);
    } catch (IOException | GeneralSecurityException e) {
      throw new BrokerException(
          Reason.FAILED, "cannot read the broker's key from " + listener.keyStore() + ": " + e, e);
    }
  }

  /**
   * Checks with a TLS handshake that a listener uses this key.
   *
   * @throws BrokerException if the listener presents a different key, or the handshake fails
   */
  void requireServed(InetSocketAddress listener) throws BrokerException {
    try (Socket plain = new Socket()) {
      plain.connect(listener, HANDSHAKE_MILLIS_MAX);
      plain.setSoTimeout(HANDSHAKE_MILLIS_MAX);
      String host = listener.getAddress().getHostAddress();
      try (SSLSocket socket = (SSLSocket) Tls.pinned(pin).wrap(plain, host, listener.getPort())) {
        socket.startHandshake();
      }
    } catch (IOException e) {
      throw new BrokerException(
          Reason.FAILED,
          "the broker's TLS listener on "
              + listener.getAddress().getHostAddress()
              + ":"
              + listener.getPort()
              + " does not answer with its key: "
              + e.getMessage(),
          e);
    }
  }
}
