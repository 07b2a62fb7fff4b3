package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerAccess.Invited;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.broker.BrokerAccounts;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.broker.TlsListener;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.MemberPassword;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** A closed swarm whose broker also listens with TLS. Keys and passwords follow from names. */
final class BrokerClients {
  private final Path folder;
  private final BrokerCertificate certificate;

  BrokerClients(Path folder) throws KeyException {
    this.folder = folder;
    this.certificate = BrokerCertificate.loadOrCreate(folder.resolve("keys"));
  }

  static BrokerAccess members(String... nodes) {
    TreeMap<NodeId, Bytes> keys = new TreeMap<>();
    for (String node : nodes) {
      keys.put(new NodeId(node), signer(node).publicKey());
    }
    return new BrokerAccess(
        Swarm.KEY, keys, false, List.of(), List.of(), List.of(), keys.isEmpty());
  }

  static BrokerAccess with(BrokerAccess access, List<Invited> invited, List<ToolAccount> tools) {
    return new BrokerAccess(
        access.accountKey(),
        access.members(),
        access.open(),
        invited,
        tools,
        List.of(),
        access.awaitsRoster());
  }

  static Invited invited(String node) {
    return new Invited(
        node.isEmpty() ? Optional.empty() : Optional.of(new NodeId(node)), invitationKey(node));
  }

  static ToolAccount tool(String name, List<String> read, List<String> write) {
    return new ToolAccount(name, hash(toolPassword(name)), read, write);
  }

  BrokerCertificate certificate() {
    return certificate;
  }

  TlsListener listener(int port) {
    return new TlsListener("0.0.0.0", port, certificate.keyStore(), certificate.password());
  }

  BrokerSettings settings(BrokerAccess access) {
    return settings(access, 0, 0);
  }

  BrokerSettings settings(BrokerAccess access, int port, int tlsPort) {
    return new BrokerSettings(
        "127.0.0.1",
        port,
        folder.resolve("broker"),
        "swarm",
        Anonymous.HEALTH,
        Optional.of(listener(tlsPort)),
        false,
        access);
  }

  static String toolPassword(String name) {
    return "password of " + name;
  }

  /** The password of a machine with the invitation for {@code invitation}, or for any name. */
  static String invitedPassword(String node, String invitation) {
    return BrokerAccounts.password(invitationKey(invitation), new NodeId(node));
  }

  String signedPassword(String node) {
    return signedPassword(node, node, certificate.pin());
  }

  static String signedPassword(String node, String keyOf, Bytes pin) {
    return MemberPassword.of(signer(keyOf), pin, new NodeId(node));
  }

  /** Trusts the exported certificate and checks the address. */
  SSLSocketFactory socketFactory() throws Exception {
    return trusting(certificate.authorityPem());
  }

  static SSLSocketFactory trusting(String pem) throws Exception {
    try {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      trusted.setCertificateEntry(
          "authority",
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(pem.getBytes(US_ASCII))));
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, factory.getTrustManagers(), null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Ed25519Signer signer(String node) {
    return Ed25519Signer.ofSeed(hash("key of " + node));
  }

  private static Bytes invitationKey(String node) {
    return hash("invitation of " + node);
  }

  private static Bytes hash(String text) {
    return Bytes.copyOf(SwarmHash.sha256().digest(text.getBytes(UTF_8)));
  }
}
