package io.echofield.swarmkit.link.tls;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key manager that presents the same client certificate to every server.
 *
 * <p>The JDK's key manager withholds the certificate if the server lists other CAs. The server then
 * reports only a missing certificate, which hides that it requires a different one.
 */
final class ClientKey extends X509ExtendedKeyManager {
  private static final String ALIAS = "link";

  private final PrivateKey key;
  private final X509Certificate[] chain;
  private volatile boolean certificateRequested;

  private ClientKey(PrivateKey key, List<X509Certificate> chain) {
    this.key = key;
    this.chain = chain.toArray(X509Certificate[]::new);
  }

  /**
   * Reads a certificate and its key.
   *
   * @param certificates PEM file; may also contain CA certificates, in any order
   * @param privateKey PEM; may be the same file
   */
  static Decoded<ClientKey> read(Path certificates, Path privateKey) {
    return Decoding.flatMap(
        PemFile.certificates(certificates),
        all ->
            Decoding.flatMap(
                PemFile.key(privateKey),
                found ->
                    of(all, found)
                        .<Decoded<ClientKey>>map(Decoded.Accepted::new)
                        .orElseGet(() -> mismatchError(certificates, privateKey))));
  }

  private static Decoded<ClientKey> mismatchError(Path certificates, Path privateKey) {
    return new Decoded.Rejected<>(
        "the certificate in "
            + certificates
            + " and the key in "
            + privateKey
            + " do not belong together; use the key that matches this certificate");
  }

  private static Optional<ClientKey> of(List<X509Certificate> all, PemFile.Key found) {
    for (X509Certificate own : all) {
      Optional<PrivateKey> key = keyOf(own.getPublicKey(), found);
      if (key.isPresent()) {
        return Optional.of(new ClientKey(key.get(), buildChain(own, all)));
      }
    }
    return Optional.empty();
  }

  /** Returns the private key if it matches the given public key. */
  private static Optional<PrivateKey> keyOf(PublicKey publicKey, PemFile.Key found) {
    byte[] der = found.der().toArray();
    try {
      byte[] pkcs8 =
          found.kind().isEmpty() ? der : Pkcs8Converter.toPkcs8(der, publicKey.getEncoded());
      PrivateKey key =
          KeyFactory.getInstance(publicKey.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      return Optional.of(key).filter(own -> isKeyPair(own, publicKey));
    } catch (GeneralSecurityException e) {
      return Optional.empty(); // The key uses a different algorithm.
    }
  }

  private static boolean isKeyPair(PrivateKey key, PublicKey publicKey) {
    if (key instanceof RSAKey one && publicKey instanceof RSAKey two) {
      return one.getModulus().equals(two.getModulus());
    }
    try {
      String algorithm = key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm();
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      signature.update(publicKey.getEncoded());
      byte[] signatureBytes = signature.sign();
      signature.initVerify(publicKey);
      signature.update(publicKey.getEncoded());
      return signature.verify(signatureBytes);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Returns the certificate chain, starting with this node's certificate. */
  private static List<X509Certificate> buildChain(X509Certificate own, List<X509Certificate> all) {
    List<X509Certificate> chain = new ArrayList<>(List.of(own));
    Optional<X509Certificate> next = Optional.of(own);
    while (next.isPresent()) {
      Principal issuer = next.get().getIssuerX500Principal();
      next =
          all.stream()
              .filter(one -> one.getSubjectX500Principal().equals(issuer) && !chain.contains(one))
              .findFirst();
      next.ifPresent(chain::add);
    }
    return chain;
  }

  /** Returns the certificate of this node. */
  X509Certificate certificate() {
    return chain[0];
  }

  /** Returns whether a server requested a client certificate, which proves that it speaks TLS. */
  boolean wasRequested() {
    return certificateRequested;
  }

  private String alias(String... keyTypes) {
    // Types are "EC", or "EC_RSA" for a key whose certificate is signed with RSA.
    return Arrays.stream(keyTypes).anyMatch(type -> type.startsWith(key.getAlgorithm()))
        ? ALIAS
        : null;
  }

  @Override
  public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    certificateRequested = true;
    return alias(keyTypes);
  }

  @Override
  public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
    return alias(keyTypes);
  }

  @Override
  public String[] getClientAliases(String keyType, Principal[] issuers) {
    return alias(keyType) == null ? new String[0] : new String[] {ALIAS};
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return chain.clone();
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return key;
  }

  @Override
  public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return null; // This key manager is for clients only.
  }

  @Override
  public String[] getServerAliases(String keyType, Principal[] issuers) {
    return new String[0];
  }
}
