package io.echofield.swarmkit.link.tls;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import java.net.Socket;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts a single key. The handshake itself proves that the server has it.
 *
 * <p>Extends the extended class, because the JDK adds its own check of host name and dates to a
 * plain {@code X509TrustManager}.
 */
public final class KeyPin extends X509ExtendedTrustManager {
  /**
   * Attempts in which a server with several {@link ServerKeys} is expected to offer the right one.
   */
  private static final int ATTEMPTS_PER_ROUND = 4;

  /** Enough to tell the keys of one server apart. */
  private static final int REQUEST_BYTES = 4;

  private final Bytes pin;
  private final AtomicInteger refusals = new AtomicInteger();
  private final AtomicBoolean justRefused = new AtomicBoolean();

  /** {@code pin}: the hash of the key, or its first bytes. */
  KeyPin(Bytes pin) {
    this.pin = pin;
  }

  /** The server has another key. */
  static final class WrongKeyException extends CertificateException {
    private static final long serialVersionUID = 1L;

    /** Whether a whole round of attempts has met wrong keys. */
    final boolean repeated;

    WrongKeyException(boolean repeated) {
      super("the broker's key does not match the pin");
      this.repeated = repeated;
    }
  }

  /** Returns the SHA-256 of a key's X.509 encoding, 32 bytes. */
  public static Bytes pinOf(PublicKey key) {
    return Bytes.copyOf(SwarmHash.sha256().digest(key.getEncoded()));
  }

  /**
   * Returns the server name that asks for the pinned key, once after each wrong key. Not always,
   * because a proxy may route by the real name.
   */
  Optional<String> takeRequest() {
    return justRefused.getAndSet(false) ? Optional.of(requestFor(pin)) : Optional.empty();
  }

  static String requestFor(Bytes pin) {
    return "key-" + pin.slice(0, Math.min(pin.size(), REQUEST_BYTES)).hex() + ".invalid";
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    if (!pinOf(chain[0].getPublicKey()).startsWith(pin)) {
      justRefused.set(true);
      throw new WrongKeyException(refusals.incrementAndGet() % ATTEMPTS_PER_ROUND == 0);
    }
    refusals.set(0);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("client certificates are not supported");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw new CertificateException("client certificates are not supported");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw new CertificateException("client certificates are not supported");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
