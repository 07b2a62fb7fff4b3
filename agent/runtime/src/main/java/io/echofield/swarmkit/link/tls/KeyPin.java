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
 * <p>Extends {@code X509ExtendedTrustManager}, because the JDK adds its own check of host name and
 * dates to a plain {@code X509TrustManager}.
 */
public final class KeyPin extends X509ExtendedTrustManager {
  /**
   * Number of attempts within which a server with several {@link ServerKeys} should offer the
   * pinned key.
   */
  private static final int ATTEMPTS_PER_ROUND = 4;

  /** Number of pin bytes sent to request a key; enough to distinguish the keys of one server. */
  private static final int SNI_PIN_BYTES = 4;

  private final Bytes pin;
  private final AtomicInteger mismatchCount = new AtomicInteger();
  private final AtomicBoolean lastKeyMismatched = new AtomicBoolean();

  /** Creates a trust manager for the key whose hash equals or starts with {@code pin}. */
  KeyPin(Bytes pin) {
    this.pin = pin;
  }

  /** Thrown when the server's key does not match the pin. */
  static final class WrongKeyException extends CertificateException {
    private static final long serialVersionUID = 1L;

    /** Whether every attempt of a full round was offered a wrong key. */
    final boolean roundExhausted;

    WrongKeyException(boolean roundExhausted) {
      super("the broker's key does not match the pin");
      this.roundExhausted = roundExhausted;
    }
  }

  /** Returns the SHA-256 of a key's X.509 encoding, 32 bytes. */
  public static Bytes pinOf(PublicKey key) {
    return Bytes.copyOf(SwarmHash.sha256().digest(key.getEncoded()));
  }

  /**
   * Returns the SNI name that requests the pinned key, once after each mismatch. It is not sent
   * otherwise, because a proxy may route by the real host name.
   */
  Optional<String> takeSniName() {
    return lastKeyMismatched.getAndSet(false) ? Optional.of(sniNameFor(pin)) : Optional.empty();
  }

  static String sniNameFor(Bytes pin) {
    return "key-" + pin.slice(0, Math.min(pin.size(), SNI_PIN_BYTES)).hex() + ".invalid";
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    if (!pinOf(chain[0].getPublicKey()).startsWith(pin)) {
      lastKeyMismatched.set(true);
      throw new WrongKeyException(mismatchCount.incrementAndGet() % ATTEMPTS_PER_ROUND == 0);
    }
    mismatchCount.set(0);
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
