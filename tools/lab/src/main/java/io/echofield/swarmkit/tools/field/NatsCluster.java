package io.echofield.swarmkit.tools.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Three NATS servers as the manual's recipe sets them up, each on a loopback address of its own.
 * Not thread-safe.
 */
public final class NatsCluster implements AutoCloseable {
  public static final int SERVERS = 3;

  private static final String PROGRAM = "/usr/sbin/nats-server";

  /**
   * The MQTT port. It differs from the manual's 8883, which an embedded broker on this machine may
   * bind on all addresses.
   */
  private static final int PORT = 8884;

  private static final long READY_MILLIS_MAX = 120_000;

  /** Size of the IP and TCP headers of a segment, including the timestamp option. */
  private static final int HEADER_BYTES = 52;

  private static final Pattern COUNTER =
      Pattern.compile("\\b(bytes_sent|bytes_received|segs_in|segs_out):(\\d+)");

  private final Path folder;

  /**
   * The first three octets of the servers' addresses. They are random, because the ports are fixed.
   */
  private final String network;

  private final SortedMap<Integer, FieldProcess> servers = new TreeMap<>();

  private NatsCluster(Path folder) {
    RandomGenerator random = new SecureRandom();
    this.folder = folder;
    this.network = "127." + random.nextInt(2, 255) + "." + random.nextInt(255) + ".";
  }

  /** Returns the configuration of the first server, as the manual has it. */
  public static String configTemplate() throws IOException {
    try (InputStream in = NatsCluster.class.getResourceAsStream("nats-server.conf")) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  /**
   * Writes the servers' configuration files without starting them.
   *
   * @param folder an existing folder for the servers' files
   * @throws IOException if a program is missing; the message says what to install
   */
  public static NatsCluster prepare(Path folder) throws IOException, InterruptedException {
    if (!FieldProcess.isInstalled(PROGRAM, "-v")
        || !FieldProcess.isInstalled("openssl", "version")) {
      throw new IOException(
          "nats-server or openssl is not installed; on Debian: apt-get install nats-server"
              + " openssl iproute2");
    }
    NatsCluster cluster = new NatsCluster(folder);
    cluster.configure();
    return cluster;
  }

  /** Starts the servers, and waits until they have a leader. */
  public void startAll() throws IOException, InterruptedException {
    for (int server = 1; server <= SERVERS; server++) {
      start(server);
    }
    Wait.until("the cluster has a leader", READY_MILLIS_MAX, this::hasLeader);
  }

  private void configure() throws IOException, InterruptedException {
    String request =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=hubs";
    List<String> command = new ArrayList<>(List.of(request.split(" ")));
    command.addAll(List.of("-addext", "subjectAltName=IP:" + String.join(",IP:", hosts(1))));
    command.addAll(List.of("-keyout", folder + "/hub.key", "-out", folder + "/hub.pem"));
    var _ = NetworkNamespace.run(command, "");
    String password = UUID.randomUUID().toString();
    Files.writeString(folder.resolve("hub.password"), password);
    for (int server = 1; server <= SERVERS; server++) {
      Files.writeString(
          folder.resolve("hub-" + server + ".conf"),
          configTemplate()
              .replaceAll("0\\.0\\.0\\.0|127\\.0\\.0\\.1", network + server)
              .replace(":8883", ":" + PORT)
              .replace("//hub-", "//" + network)
              .replace("server_name: hub-1", "server_name: hub-" + server)
              .replace("/var/lib/nats", folder + "/hub-" + server)
              .replace("/etc/nats", folder.toString())
              .replace("PASSWORD", password));
    }
  }

  /** Starts a stopped server, numbered from 1 to {@value #SERVERS}. */
  public void start(int server) throws IOException, InterruptedException {
    String name = "hub-" + server;
    List<String> command = new ArrayList<>();
    if (ThisUser.isRoot()) {
      // Raise the priority: real servers have their own CPUs, and these would fail to elect a
      // leader while competing with hundreds of agents.
      command.addAll(List.of("nice", "-n", "-20"));
    }
    command.addAll(List.of(PROGRAM, "-c", folder.resolve(name + ".conf").toString()));
    servers.put(
        server, FieldProcess.start(name, command, folder, folder.resolve(name + ".log"), Map.of()));
  }

  private boolean hasLeader() throws IOException {
    for (FieldProcess server : servers.values()) {
      server.checkRunning();
      if (server.log().stream().anyMatch(line -> line.contains("new metadata leader"))) {
        return true;
      }
    }
    return false;
  }

  /** Ends a server with SIGKILL. */
  public void kill(int server) {
    servers.remove(server).kill();
  }

  /** Returns the text of {@code --link} for a node that tries this server first. */
  public String link(int first) {
    List<String> addresses = hosts(first).stream().map(host -> host + ":" + PORT).toList();
    return "mqtts://fleet@%s?password_file=%s/hub.password&ca_file=%s/hub.pem"
        .formatted(String.join(",", addresses), folder, folder);
  }

  private List<String> hosts(int first) {
    return IntStream.range(0, SERVERS)
        .mapToObj(i -> network + ((first - 1 + i) % SERVERS + 1))
        .toList();
  }

  /** CPU time so far of the running servers. */
  public long cpuNanos() throws IOException {
    long nanos = 0;
    for (FieldProcess server : servers.values()) {
      nanos += server.cpuNanos();
    }
    return nanos;
  }

  /**
   * Returns the bytes that the clients have sent and received on their open connections, with
   * headers.
   */
  public long clientBytes() throws IOException, InterruptedException {
    List<String> command = List.of("ss", "-Htin", "dst", network + "0/24:" + PORT);
    long bytes = 0;
    for (Matcher counter = COUNTER.matcher(NetworkNamespace.run(command, "")); counter.find(); ) {
      bytes +=
          Long.parseLong(counter.group(2))
              * (counter.group(1).startsWith("segs") ? HEADER_BYTES : 1);
    }
    return bytes;
  }

  /** Ends all servers with SIGKILL. */
  public void killAll() {
    servers.values().forEach(FieldProcess::kill);
    servers.clear();
  }

  @Override
  public void close() {
    killAll();
  }
}
