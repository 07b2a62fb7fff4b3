package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A mosquitto behind real network interfaces: one veth pair for each client, on which the kernel
 * counts all packets.
 *
 * <p>The broker has its own network namespace. The clients share that of this process, which must
 * be an {@link NetworkNamespace}. Both ends of a line know each other's hardware address and have
 * no IPv6, so it carries only the client's own packets, and none larger than on a real line. Not
 * thread-safe.
 */
public final class WiredBroker {
  private static final int PORT = 1883;
  private static final int TLS_PORT = 8883;
  private static final long LISTEN_MILLIS_MAX = 300_000;
  private static final int CONNECT_MILLIS_MAX = 1_000;
  private static final String CA_FILE = "authority.pem";

  private final FieldProcess process;
  private final Path folder;
  private final Map<String, ClientLine> lines = new LinkedHashMap<>();

  private WiredBroker(FieldProcess process, Path folder) {
    this.process = process;
    this.folder = folder;
  }

  /**
   * Starts the broker and waits until it listens.
   *
   * @param folder the folder for the broker's configuration, keys and log
   * @param secure clients that may use TLS, by name
   * @param others all other clients; at most 250 together
   * @throws IOException if something is missing; the message says what to install
   */
  public static WiredBroker start(Path folder, List<String> secure, List<String> others)
      throws IOException, InterruptedException {
    Path program =
        FieldBroker.mosquitto()
            .orElseThrow(() ->
                new IOException(
                    "mosquitto is not installed; on Debian: apt-get install mosquitto"));
    Path config = folder.resolve("mosquitto.conf");
    Path chain = folder.resolve("chain.pem");
    Path key = folder.resolve("key.pem");
    writeCertificates(folder, chain, key, secure.size());
    // mosquitto stays root, because another user could not read the key.
    Files.writeString(
        config,
        Texts.format(
            """
            user root
            allow_anonymous true
            max_queued_messages 0
            listener %d
            listener %d
            certfile %s
            keyfile %s
            """,
            PORT, TLS_PORT, chain, key));
    List<String> command = List.of("unshare", "--net", program.toString(), "-c", config.toString());
    Path log = folder.resolve("broker.log");
    FieldProcess process = FieldProcess.start("the broker", command, folder, log, Map.of());
    WiredBroker broker = new WiredBroker(process, folder);
    Wait.until("the broker has its own network", LISTEN_MILLIS_MAX, broker::hasNetwork);
    List<String> names = new ArrayList<>(secure);
    names.addAll(others);
    for (String name : names) {
      broker.connect(name, broker.lines.size());
    }
    ClientLine first = broker.line(names.getFirst());
    Wait.until("the broker listens", LISTEN_MILLIS_MAX, () -> broker.isListening(first));
    return broker;
  }

  private static String address(int line, int end) {
    return "10.77." + line + "." + end;
  }

  /** Writes a chain of two certificates, as public authorities issue them, and its key. */
  private static void writeCertificates(Path folder, Path chain, Path key, int lines)
      throws IOException {
    try {
      BrokerCertificate certificate = BrokerCertificate.loadOrCreate(folder.resolve("broker-keys"));
      TreeSet<String> addresses = new TreeSet<>();
      for (int line = 0; line < lines; line++) {
        addresses.add(address(line, 1));
      }
      certificate.renew(addresses);
      char[] password = certificate.password().toCharArray();
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(new ByteArrayInputStream(Files.readAllBytes(certificate.keyStore())), password);
      String alias = Collections.list(store.aliases()).getFirst();
      Certificate own = store.getCertificate(alias);
      Files.writeString(chain, pem("CERTIFICATE", own.getEncoded()) + certificate.authorityPem());
      Files.writeString(key, pem("PRIVATE KEY", store.getKey(alias, password).getEncoded()));
      Files.writeString(folder.resolve(CA_FILE), certificate.authorityPem());
    } catch (KeyException | GeneralSecurityException e) {
      throw new IOException("cannot create a certificate: " + e.getMessage(), e);
    }
  }

  private static String pem(String kind, byte[] content) {
    String text =
        Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII)).encodeToString(content);
    return Texts.format("-----BEGIN %s-----\n%s\n-----END %s-----\n", kind, text, kind);
  }

  private Path network() {
    return Path.of("/proc", Long.toString(process.pid()), "ns/net");
  }

  private boolean hasNetwork() throws IOException {
    process.checkRunning();
    return !Files.readSymbolicLink(network())
        .equals(Files.readSymbolicLink(Path.of("/proc/self/ns/net")));
  }

  private boolean isListening(ClientLine line) throws IOException {
    process.checkRunning();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(line.broker(), PORT), CONNECT_MILLIS_MAX);
      return true;
    } catch (IOException e) {
      return false; // The broker is not listening yet.
    }
  }

  private void connect(String name, int number) throws IOException, InterruptedException {
    String client = address(number, 2);
    String broker = address(number, 1);
    String clientHardware = "02:00:00:00:00:02";
    String brokerHardware = "02:00:00:00:00:01";
    String pair =
        Texts.format(
            "link add %s address %s type veth peer name %s address %s netns %d%n",
            name, clientHardware, name, brokerHardware, process.pid());
    configureInterface(List.of(), name, pair, client, broker, brokerHardware);
    List<String> inBrokerNamespace = List.of("nsenter", "--net=" + network());
    configureInterface(inBrokerNamespace, name, "", broker, client, clientHardware);
    lines.put(name, new ClientLine(name, broker));
  }

  /** Configures one end of a veth pair. */
  private static void configureInterface(
      List<String> commandPrefix,
      String name,
      String setupCommands,
      String own,
      String other,
      String hardware)
      throws IOException, InterruptedException {
    List<String> ip = new ArrayList<>(commandPrefix);
    ip.addAll(List.of("ip", "-batch", "-"));
    // One segment at a time: the kernel would otherwise count many packets as a large one.
    NetworkNamespace.run(
        ip,
        setupCommands
            + Texts.format(
                """
                link set %s addrgenmode none
                link set %s gso_max_segs 1
                address add %s peer %s dev %s
                link set %s up
                neighbour add %s lladdr %s dev %s nud permanent
                """,
                name, name, own, other, name, name, other, hardware, name));
  }

  public ClientLine line(String client) {
    return lines.get(client);
  }

  /** Returns the address for a client's link without TLS. */
  public String url(String client) {
    return "mqtt://" + line(client).broker() + ":" + PORT;
  }

  /** Returns the address for a link with TLS. */
  public String secureUrl(String client) {
    return "mqtts://" + line(client).broker() + ":" + TLS_PORT;
  }

  /** Returns the file with the CA certificate. */
  public Path caFile() {
    return folder.resolve(CA_FILE);
  }

  /** Starts a mosquitto_sub with TLS on a topic without messages; it stays connected. */
  public void startQuietClient(String client) throws IOException, InterruptedException {
    List<String> command =
        List.of(
            "mosquitto_sub",
            "-h",
            line(client).broker(),
            "-p",
            Integer.toString(TLS_PORT),
            "--cafile",
            caFile().toString(),
            "-t",
            "quiet");
    FieldProcess.start(client, command, folder, folder.resolve(client + ".log"), Map.of())
        .checkRunning();
  }
}
