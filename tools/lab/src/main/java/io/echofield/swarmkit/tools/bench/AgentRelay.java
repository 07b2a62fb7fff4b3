package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.PlainMqtt;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.field.Wait;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Forwards messages with {@code collect} into CSV files, with embedded brokers, default settings
 * and no subscriber. Not thread-safe.
 */
final class AgentRelay implements MessageRelay {
  private static final Pattern ROW =
      Pattern.compile("[^,]+,\"([^\"]+)\",,\"(.*)\",(?:base64)?,('?\\w{16},\\d+)");
  private static final Pattern PASSWORD = Pattern.compile("\"password\": *\"([^\"]+)\"");
  private static final int TAIL_BYTES = 1_000;

  private final TutorialSwarm swarm;
  private final Path home;
  private final int port = FreePort.find();

  /**
   * Trials share the swarm. Under a new name, a source and an account start without their state.
   */
  private final String name = "sensors-" + port;

  private Optional<String> password = Optional.empty();
  private AgentPair pair;
  private long earlierBytes;

  AgentRelay(TutorialSwarm swarm, Path home) throws IOException {
    this.swarm = swarm;
    this.home = home;
  }

  @Override
  public void start() throws IOException, InterruptedException {
    Path station = swarm.configuration(AgentPair.VAN);
    EchoCollector.set(
        swarm.configuration(TutorialSwarm.BASE), "collected", "{folder: '" + home + "'}");
    EchoCollector.set(station, "broker", "{enabled: true, port: " + port + "}");
    EchoCollector.set(station, "collect", "[{name: " + name + ", topics: [sensors/#]}]");
    pair = new AgentPair(swarm, 0);
    String account =
        swarm.runCommand(
            pair.van(), "broker", "account", "add", name, "--write", "sensors/#", "-o", "json");
    password = PASSWORD.matcher(account).results().map(found -> found.group(1)).findFirst();
    SensorRun.probeUntil(this, () -> newest().isPresent());
  }

  @Override
  public PlainMqtt connectSensor() throws IOException {
    return PlainMqtt.connect(port, name, password);
  }

  @Override
  public void awaitArrival(Predicate<PlainMqtt.Message> condition)
      throws IOException, InterruptedException {
    Wait.until(
        "the rows arrive", AgentPair.WAIT_MILLIS_MAX, () -> newest().filter(condition).isPresent());
  }

  private List<Path> files() throws IOException {
    return FolderListing.orEmpty(home.resolve(AgentPair.VAN).resolve(name)).stream()
        .sorted()
        .toList();
  }

  private Optional<PlainMqtt.Message> newest() throws IOException {
    List<Path> files = files();
    if (files.isEmpty()) {
      return Optional.empty();
    }
    try (FileChannel file = FileChannel.open(files.getLast())) {
      ByteBuffer tail = ByteBuffer.allocate(TAIL_BYTES);
      file.read(tail, Math.max(0, file.size() - TAIL_BYTES));
      return ROW.matcher(StandardCharsets.UTF_8.decode(tail.flip()))
          .results()
          .map(AgentRelay::message)
          .reduce((earlier, later) -> later);
    }
  }

  private static PlainMqtt.Message message(MatchResult row) {
    return new PlainMqtt.Message(
        row.group(1),
        Bytes.copyOf(row.group(2).replace("\"\"", "\"").getBytes(StandardCharsets.UTF_8)),
        false);
  }

  @Override
  public List<PlainMqtt.Message> arrivals() throws IOException {
    Map<String, PlainMqtt.Message> byStreamAndNumber = new LinkedHashMap<>();
    for (Path file : files()) {
      List<String> lines = Files.readAllLines(file);
      for (String line : lines.subList(1, lines.size())) {
        Matcher row = ROW.matcher(line);
        if (!row.matches() || byStreamAndNumber.put(row.group(3), message(row)) != null) {
          throw new IOException("a row is torn or double: " + line);
        }
      }
    }
    return List.copyOf(byStreamAndNumber.values());
  }

  @Override
  public TcpProxy proxy() {
    return pair.proxy();
  }

  @Override
  public void killAndRestart() throws IOException, InterruptedException {
    earlierBytes = writtenBytes();

    pair.killBoth();

    Wait.until("the base listens", AgentPair.WAIT_MILLIS_MAX, pair.base()::linksUp);
    SensorRun.probeUntil(this, () -> true);
  }

  @Override
  public long writtenBytes() throws IOException {
    return earlierBytes + pair.van().writtenBytes() + pair.van().brokerWrittenBytes();
  }

  @Override
  public void close() {
    Optional.ofNullable(pair).ifPresent(AgentPair::close);
  }
}
