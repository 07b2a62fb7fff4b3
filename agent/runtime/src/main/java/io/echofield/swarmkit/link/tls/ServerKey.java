package io.echofield.swarmkit.link.tls;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** A server's private key, its certificate, and the host names and addresses in the certificate. */
public record ServerKey(PrivateKey privateKey, X509Certificate certificate, List<String> hosts) {
  /** Index of the name in the JDK's (type, name) pairs for subject alternative names. */
  private static final int NAME_INDEX = 1;

  /** Returns all keys in a PKCS12 file. */
  public static List<ServerKey> read(Path file, String password)
      throws IOException, GeneralSecurityException {
    KeyStore store = Tls.keyStore(file, password);
    List<ServerKey> keys = new ArrayList<>();
    for (String alias : Collections.list(store.aliases())) {
      if (store.getKey(alias, password.toCharArray()) instanceof PrivateKey privateKey
          && store.getCertificate(alias) instanceof X509Certificate certificate) {
        keys.add(new ServerKey(privateKey, certificate, hostsIn(certificate)));
      }
    }
    return keys;
  }

  /** Returns the host names and addresses in a certificate. */
  public static List<String> hostsIn(X509Certificate certificate) throws GeneralSecurityException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null
        ? List.of()
        : names.stream().map(name -> name.get(NAME_INDEX).toString()).toList();
  }

  public Bytes pin() {
    return KeyPin.pinOf(certificate.getPublicKey());
  }

  /** Returns a description without the private key. */
  @Override
  public String toString() {
    return "key " + pin().base64Url();
  }
}
