package io.echofield.swarmkit.security;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.tls.KeyPin;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerCertificateTest {
  @TempDir Path folder;
  private Path keys;

  @BeforeEach
  void keysFolder() {
    keys = folder.resolve("keys");
  }

  @Test
  void theKeyStaysTheSameOverLoadsAndRenewals() throws Exception {
    BrokerCertificate made = BrokerCertificate.loadOrCreate(keys);
    assertThat(made.pin().size()).isEqualTo(32);
    assertThat(made.renew(names("10.1.2.3", "base.local"))).isTrue();
    BrokerCertificate loaded = BrokerCertificate.loadOrCreate(keys);
    assertThat(loaded.pin()).isEqualTo(made.pin());
    assertThat(loaded.password()).isEqualTo(made.password());
    assertThat(loaded.renew(names("base.local", "10.1.2.3"))).isFalse();
    assertThat(loaded.renew(names("10.1.2.4"))).isTrue();
    assertThat(KeyPin.pinOf(stored(loaded).getPublicKey())).isEqualTo(made.pin());
  }

  @Test
  void anExportedAuthorityVouchesForLaterCertificates() throws Exception {
    String exported = BrokerCertificate.loadOrCreate(keys).authorityPem();
    BrokerCertificate later = BrokerCertificate.loadOrCreate(keys);
    later.renew(names("10.1.2.3"));
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    X509Certificate authority =
        (X509Certificate)
            factory.generateCertificate(new ByteArrayInputStream(exported.getBytes(US_ASCII)));
    PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
    trust.setRevocationEnabled(false);
    CertPathValidator.getInstance("PKIX")
        .validate(factory.generateCertPath(List.of(stored(later))), trust);
    assertThat(authority.getBasicConstraints()).isNotNegative();
    assertThat(stored(later).getBasicConstraints()).isNegative();
  }

  @Test
  void namesThatNoClientCouldMatchAreLeftOut() throws Exception {
    BrokerCertificate certificate = BrokerCertificate.loadOrCreate(keys);
    certificate.renew(
        names(
            "Base-1",
            "my_host",
            "a b",
            "end.",
            "ö.de",
            "999.1.1.1",
            "0.0.0.0",
            "::",
            "",
            "fe80::1%eth0",
            "10.1.2.3"));
    assertThat(certificate.names())
        .containsExactlyInAnyOrder(
            "base-1",
            "localhost",
            "127.0.0.1",
            "0:0:0:0:0:0:0:1",
            "fe80:0:0:0:0:0:0:1",
            "10.1.2.3");
    assertThat(BrokerCertificate.loadOrCreate(keys).names()).isEqualTo(certificate.names());
  }

  @Test
  void filesAreForTheirOwnerOnly() throws Exception {
    BrokerCertificate.loadOrCreate(keys).renew(names("10.1.2.3"));
    try (var files = Files.list(keys)) {
      assertThat(files)
          .hasSize(4)
          .allSatisfy(file ->
              assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                  .isEqualTo("rw-------"));
    }
  }

  @Test
  void aDamagedOrHalfMissingStoreIsNeverReplaced() throws Exception {
    BrokerCertificate made = BrokerCertificate.loadOrCreate(keys);
    Path passwordFile = keys.resolve(BrokerCertificate.PASSWORD_NAME);
    Files.delete(passwordFile);
    refused("broker.password is missing");
    PrivateFiles.write(passwordFile, Bytes.copyOf(made.password().getBytes(US_ASCII)));
    byte[] before = Files.readAllBytes(made.keyStore());
    before[before.length / 2] ^= 1;
    Files.write(made.keyStore(), before);
    refused("broker.p12");
    assertThat(Files.readAllBytes(made.keyStore())).isEqualTo(before);
  }

  private void refused(String words) {
    assertThatThrownBy(() -> BrokerCertificate.loadOrCreate(keys))
        .isInstanceOf(KeyException.class)
        .hasMessageContaining(words)
        .hasMessageNotContaining("\n");
  }

  private static SortedSet<String> names(String... names) {
    return new TreeSet<>(List.of(names));
  }

  private static X509Certificate stored(BrokerCertificate certificate) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(certificate.keyStore())) {
      store.load(in, certificate.password().toCharArray());
    }
    assertThat(store.getCertificateChain("broker")).hasSize(1);
    return (X509Certificate) store.getCertificate("broker");
  }
}
