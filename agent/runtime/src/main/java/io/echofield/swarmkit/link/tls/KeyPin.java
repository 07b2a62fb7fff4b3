package io.echofield.swarmkit.link.tls;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import java.net.Socket;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts a single key. The handshake itself proves that the server has it.
 *
 * <p>Extends the extended class, because the JDK adds its own check of host name and dates to a
 * plain {@code X509TrustManager}.
 */
public final class KeyPin extends X509ExtendedTrustManager {
  private final Bytes pin;
  private final AtomicBoolean refusedLast = new AtomicBoolean();

  /** {@code pin}: the hash of the key, or its first bytes. */
  KeyPin(Bytes pin) {
    this.pin = pin;
  }

  /** The server has another key. */
  static final class WrongKeyException extends CertificateException {
    private static final long serialVersionUID = 1L;

    /** Whether the attempt before had met a wrong key too. */
    final boolean repeated;

    WrongKeyException(boolean repeated) {
      super("the broker has another key than expected");
      this.repeated = repeated;
    }
  }

  /** Returns the SHA-256 of a key's X.509 encoding, 32 bytes. */
  public static Bytes pinOf(PublicKey key) {
    return Bytes.copyOf(SwarmHash.sha256().digest(key.getEncoded()));
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    if (!pinOf(chain[0].getPublicKey()).startsWith(pin)) {
      throw new WrongKeyException(refusedLast.getAndSet(true));
    }
    refusedLast.set(false);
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
    throw new CertificateException("trusts servers only");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw new CertificateException("trusts servers only");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw new CertificateException("trusts servers only");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
