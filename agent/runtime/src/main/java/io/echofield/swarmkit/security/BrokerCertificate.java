package io.echofield.swarmkit.security;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.tls.KeyPin;
import io.echofield.swarmkit.link.tls.ServerKey;
import io.echofield.swarmkit.link.tls.ServerKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The key and certificate of the node's own broker: {@code broker.p12} and {@code broker.password}
 * in the keys folder, 0600.
 *
 * <p>The key never changes: members know the broker by its {@link #pin}. The certificate is renewed
 * when the machine's addresses change; an exported CA certificate stays valid. Thread-safe.
 */
public final class BrokerCertificate {
  public static final String STORE_NAME = "broker.p12";
  public static final String PASSWORD_NAME = "broker.password";

  private static final String ALIAS = "broker";
  private static final String DAMAGED_MESSAGE = "recovery file: damaged: copy it again";
  private static final int FILE_BYTES_MAX = 65_536;
  private static final int PASSWORD_RANDOM_BYTES = 24;

  /**
   * The loopback names that every certificate includes, for clients on the broker's own machine.
   */
  private static final List<String> LOOPBACK_NAMES = List.of("localhost", "127.0.0.1", "::1");

  // Set at construction.
  private final Path keyStore;
  private final String password;
  private final KeyPair key;
  private final String authorityPem;

  @GuardedBy("this")
  private SortedSet<String> names;

  private BrokerCertificate(
      Path keyStore, String password, KeyPair key, String authorityPem, SortedSet<String> names) {
    this.keyStore = keyStore;
    this.password = password;
    this.key = key;
    this.authorityPem = authorityPem;
    this.names = names;
  }

  /**
   * Loads the node's broker key; creates it durably if there is none.
   *
   * @throws KeyException if a file is damaged, accessible to other users or cannot be written
   */
  public static synchronized BrokerCertificate loadOrCreate(Path keysFolder) throws KeyException {
    PrivateFiles.ensureFolder(keysFolder);
    Path store = keysFolder.toAbsolutePath().resolve(STORE_NAME);
    Path passwordFile = store.resolveSibling(PASSWORD_NAME);
    Optional<String> password =
        PrivateFiles.readText(passwordFile, FILE_BYTES_MAX).map(String::strip);
    Optional<Bytes> stored = PrivateFiles.read(store, FILE_BYTES_MAX);
    try {
      if (stored.isPresent()) {
        String missing = passwordFile + " is missing; restore it from a backup";
        return load(store, stored.get(), password.orElseThrow(() -> new KeyException(missing)));
      }
      String chosen = password.orElseGet(BrokerCertificate::newPassword);
      if (password.isEmpty()) {
        PrivateFiles.write(
            passwordFile, Bytes.copyOf((chosen + "\n").getBytes(StandardCharsets.US_ASCII)));
      }
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair key = generator.generateKeyPair();
      BrokerCertificate created =
          new BrokerCertificate(store, chosen, key, pem(key), new TreeSet<>());
      created.renew(new TreeSet<>());
      return created;
    } catch (GeneralSecurityException e) {
      throw new KeyException("cannot create the broker's key: " + e.getMessage(), e);
    }
  }

  /**
   * Issues a new certificate for these host names and addresses, with the same key.
   *
   * <p>Loopback is always included. Names that TLS clients cannot match are left out. A running
   * broker uses the new certificate within seconds.
   *
   * @return false if the certificate already has exactly these names
   * @throws KeyException if it cannot be written; the old one stays in use
   */
  public synchronized boolean renew(SortedSet<String> namesAndAddresses) throws KeyException {
    SortedSet<String> wanted = HostNames.usable(namesAndAddresses);
    wanted.addAll(HostNames.usable(LOOPBACK_NAMES));
    if (wanted.equals(names)) {
      return false;
    }
    try {
      write(keyStore, Map.of(ALIAS, certify(key, wanted)));
    } catch (GeneralSecurityException | IOException e) {
      throw new KeyException("cannot renew the broker's certificate: " + e.getMessage(), e);
    }
    names = wanted;
    return true;
  }

  private static ServerKey certify(KeyPair key, SortedSet<String> hosts)
      throws GeneralSecurityException {
    return new ServerKey(
        key.getPrivate(), CertificateWriter.broker(key, hosts), List.copyOf(hosts));
  }

  private void write(Path file, Map<String, ServerKey> byAlias)
      throws GeneralSecurityException, IOException, KeyException {
    KeyStore content = KeyStore.getInstance("PKCS12");
    content.load(null, null);
    for (Map.Entry<String, ServerKey> each : byAlias.entrySet()) {
      // Leave the CA certificate out: it would add 1 kB to each handshake.
      Certificate[] chain = {each.getValue().certificate()};
      content.setKeyEntry(
          each.getKey(), each.getValue().privateKey(), password.toCharArray(), chain);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    content.store(bytes, password.toCharArray());
    PrivateFiles.write(file, Bytes.copyOf(bytes.toByteArray()));
  }

  /** Returns the keys of lost nodes that this node serves in addition to its own. */
  private List<ServerKey> inheritedKeys() throws KeyException {
    Path file = keyStore.resolveSibling(ServerKeys.INHERITED_FILE_NAME);
    try {
      return Files.exists(file) ? ServerKey.read(file, password) : List.of();
    } catch (GeneralSecurityException | IOException e) {
      throw new KeyException(
          "cannot read " + file + "; delete it, and repeat echofield swarm recover", e);
    }
  }

  /**
   * Adds the exported key of a lost node, unless this node already has it. Servers use it from
   * their next start.
   *
   * @param hosts maps a key's pin to the host names and addresses at which members expect that key
   */
  public void inherit(String exported, Function<Bytes, List<String>> hosts) throws KeyException {
    if (exportAll().contains(exported)) {
      return;
    }
    KeyPair lost = parse(exported);
    Bytes pin = KeyPin.pinOf(lost.getPublic());
    SortedSet<String> hostNames = HostNames.usable(hosts.apply(pin));
    hostNames.removeAll(HostNames.usable(LOOPBACK_NAMES));
    hostNames.add("inherited.invalid"); // RFC 5280 forbids an empty list of names.
    Map<String, ServerKey> all = new TreeMap<>();
    inheritedKeys().forEach(earlier -> all.put(earlier.pin().hex(), earlier));
    try {
      all.put(pin.hex(), certify(lost, hostNames));
      write(keyStore.resolveSibling(ServerKeys.INHERITED_FILE_NAME), all);
    } catch (GeneralSecurityException | IOException e) {
      throw new KeyException("cannot store the lost broker's key: " + e.getMessage(), e);
    }
  }

  /**
   * Exports this node's key followed by the inherited keys, one line each. The result is secret.
   */
  public List<String> exportAll() throws KeyException {
    return Stream.concat(
            Stream.of(key),
            inheritedKeys().stream()
                .map(one -> new KeyPair(one.certificate().getPublicKey(), one.privateKey())))
        .map(BrokerCertificate::export)
        .toList();
  }

  private static String export(KeyPair key) {
    Base64.Encoder text = Base64.getEncoder();
    return text.encodeToString(key.getPublic().getEncoded())
        + " "
        + text.encodeToString(key.getPrivate().getEncoded());
  }

  /**
   * Replaces the broker key with the exported key of a lost node, so that members' pins stay valid.
   *
   * @throws KeyException if the text is damaged, or the key cannot be written
   */
  public static void install(Path keysFolder, String exported) throws KeyException {
    KeyPair key = parse(exported);
    BrokerCertificate old = loadOrCreate(keysFolder);
    try {
      new BrokerCertificate(old.keyStore, old.password, key, pem(key), new TreeSet<>())
          .renew(old.names());
    } catch (GeneralSecurityException e) {
      throw new KeyException(DAMAGED_MESSAGE, e);
    }
  }

  private static KeyPair parse(String exported) throws KeyException {
    try {
      String[] parts = exported.split(" ", 2);
      Base64.Decoder bytes = Base64.getDecoder();
      KeyFactory keys = KeyFactory.getInstance("EC");
      return new KeyPair(
          keys.generatePublic(new X509EncodedKeySpec(bytes.decode(parts[0]))),
          keys.generatePrivate(new PKCS8EncodedKeySpec(bytes.decode(parts[parts.length - 1]))));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new KeyException(DAMAGED_MESSAGE, e);
    }
  }

  /** Absolute path of the PKCS12 file. */
  public Path keyStore() {
    return keyStore;
  }

  /** The password of the key store and of its key. */
  public String password() {
    return password;
  }

  /**
   * Returns the CA certificate for other tools, such as {@code mosquitto_sub --cafile}; it stays
   * valid after each renewal.
   */
  public String authorityPem() {
    return authorityPem;
  }

  /** The names and addresses in the current certificate. */
  public synchronized SortedSet<String> names() {
    return new TreeSet<>(names);
  }

  /** SHA-256 of the public key, 32 bytes: how members recognise this broker. */
  public Bytes pin() {
    return KeyPin.pinOf(key.getPublic());
  }

  /** Returns {@link #pin} followed by the pins of the inherited keys. */
  public List<Bytes> allPins() throws KeyException {
    return Stream.concat(Stream.of(pin()), inheritedKeys().stream().map(ServerKey::pin)).toList();
  }

  private static BrokerCertificate load(Path store, Bytes stored, String password)
      throws KeyException {
    try {
      KeyStore content = KeyStore.getInstance("PKCS12");
      content.load(new ByteArrayInputStream(stored.toArray()), password.toCharArray());
      if (content.getKey(ALIAS, password.toCharArray()) instanceof PrivateKey secret
          && content.getCertificate(ALIAS) instanceof X509Certificate certificate) {
        KeyPair key = new KeyPair(certificate.getPublicKey(), secret);
        return new BrokerCertificate(
            store, password, key, pem(key), HostNames.usable(ServerKey.hostsIn(certificate)));
      }
      throw new KeyException(store + " does not contain a broker key");
    } catch (GeneralSecurityException | IOException e) {
      throw new KeyException(
          "cannot read " + store + " (" + e.getMessage() + "); restore it from a backup", e);
    }
  }

  private static String pem(KeyPair key) throws GeneralSecurityException {
    Base64.Encoder lines = Base64.getMimeEncoder(64, new byte[] {'\n'});
    return "-----BEGIN CERTIFICATE-----\n"
        + lines.encodeToString(CertificateWriter.authority(key).getEncoded())
        + "\n-----END CERTIFICATE-----\n";
  }

  private static String newPassword() {
    byte[] random = new byte[PASSWORD_RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }
}
