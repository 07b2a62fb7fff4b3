package io.echofield.swarmkit.tools.it.transfers;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs, output and files between whole agents. */
@Needs.Time
class TransfersIT {
  @TempDir Path folder;
  private OrderedFleet fleet;
  private Path maps;

  @BeforeEach
  void startBase() throws Exception {
    fleet = new OrderedFleet(folder, 2, "");
    maps = Files.createDirectory(folder.resolve("maps"));
  }

  @AfterEach
  void stop() {
    fleet.close();
  }

  private String accepting() {
    return "accept: {files: ['%s'], logs: ['%s']}\n".formatted(maps, folder.resolve("app.log"));
  }

  private static String http(int port, String more) {
    return "{name: hq, http: \"http://127.0.0.1:%s\"%s}".formatted(port, more);
  }

  private static Path random(Path file, int bytes) throws IOException {
    byte[] content = new byte[bytes];
    new SplittableRandom(bytes).nextBytes(content);
    return Files.write(file, content);
  }

  private Lab.Result ok(String line) {
    Lab.Result result = fleet.type(line);
    assertThat(result.exit()).as("%s", result).isZero();
    return result;
  }

  private AnswerFields newest() {
    return fleet.ask("file.list", Map.of()).docs("transfers").get(0);
  }

  private void awaitNewest(String field, String value) {
    await(TIMEOUT).until(this::newest, row -> row.text(field).equals(value));
  }

  private List<String> namesIn(Path place) throws IOException {
    try (Stream<Path> files = Files.list(place)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  @Test
  @Shows({"Y-1", "Y-2"})
  void logsOutputAndFilesArriveWhereTheOwnerAcceptsThem() throws Exception {
    fleet.join("van-1", accepting());
    fleet.join("van-2", "");
    fleet.awaitAll();
    Path log = Files.writeString(folder.resolve("app.log"), "one\ntwo\n\033]0;x\007three ä\n");
    assertThat(ok("logs van-1 " + log + " --lines 2").out())
        .startsWith("two\n")
        .endsWith("three ä\n")
        .contains("\033]0;x\007");
    assertThat(fleet.type("logs van-2 nginx").err()).contains("config accept logs=nginx");
    assertThat(fleet.type("file get van-2 /etc/passwd --to " + folder).err())
        .contains("has not accepted the folder /etc")
        .doesNotContain("config accept");
    assertThat(ok("task list").out()).containsPattern("fetch-logs +nginx");
    assertThat(fleet.type("status -o json").out()).doesNotContain("fetch-logs", "file-get");
    assertThat(fleet.type("van-2", "logs van-1 " + log, Optional.empty()).exit())
        .isEqualTo(Exit.DENIED);
    assertThat(fleet.type("doctor --on van-2").out()).containsPattern("link hq +ok");

    Files.createFile(fleet.file("van-2", "verbose"));
    Lab.Result order = ok("task add update-maps --on van-2 --wait");
    assertThat(order.out()).startsWith("[...] ");
    String id = order.err().replaceFirst("(?s).*task output (\\w+).*", "$1");
    assertThat(ok("task output " + id).out().lines()).hasSize(20_001).startsWith("1", "2");
    String report = fleet.add("task add collect-diagnostics --on van-2");
    ok("task show " + report + " --wait");
    assertThat(ok("task output " + report).out()).contains("--- mounts", "node van-2");

    Path file = random(folder.resolve("maps.tar"), 1_000_001);
    Lab.Result put = fleet.type("file put " + file + " --all --to " + maps + " --wait");
    assertThat(put.out()).contains("1 done, 1 failed");
    assertThat(maps.resolve("maps.tar")).hasSameBinaryContentAs(file);
    assertThat(ok("file list").out()).contains("van-1 done, van-2 failed");
    assertThat(ok("file put " + file + " --on van-1 --to " + maps + " --wait").out())
        .contains("was there already");

    Files.createFile(maps.resolve("empty"));
    Path back = Files.createDirectory(folder.resolve("back"));
    for (String name : List.of("maps.tar", "empty")) {
      ok("file get van-1 " + maps.resolve(name) + " --to " + back);
      assertThat(back.resolve(name)).hasSameBinaryContentAs(maps.resolve(name));
    }
    assertThat(fleet.type("file get van-1 " + maps + "/empty --to " + back).exit())
        .isEqualTo(Exit.CANNOT_CREATE);
    assertThat(namesIn(maps)).containsExactlyInAnyOrder("maps.tar", "empty");

    fleet.stop("van-1");
    fleet.awaitReachable("van-1", false);
    assertThat(fleet.type("logs van-1 " + log).exit()).isEqualTo(Exit.DEGRADED);
    String waiting = newest().text("id");
    assertThat(fleet.type("logs van-1 " + log).err())
        .as("asked only once")
        .contains(waiting.substring(0, 8));
    fleet.start("van-1");
    assertThat(ok("task output " + waiting + " --wait").out()).startsWith("one\n");
  }

  @Test
  void aFileOfTwiceItsHeapPassesTheEmbeddedBrokerWithoutBeingStored() throws Exception {
    int port = FreePort.find();
    fleet.stop(BASE);
    Files.writeString(
        fleet.file(BASE, "config.yaml"),
        "broker: {enabled: true, port: " + port + "}\n",
        StandardOpenOption.APPEND);
    fleet.start(BASE);
    fleet.join(
        "van-1", accepting(), "{name: hq, mqtt: 'mqtt://127.0.0.1:" + port + "', swarm: true}");
    fleet.awaitAll();
    List<ProcessHandle> brokers = brokers();
    Path file = random(folder.resolve("maps.tar"), 100_000_000);
    ok("file put " + file + " --on van-1 --to " + maps + " --wait");
    assertThat(Files.mismatch(maps.resolve("maps.tar"), file)).isEqualTo(-1);
    assertThat(brokers).isNotEmpty().allMatch(ProcessHandle::isAlive);
    try (Stream<Path> files = Files.walk(fleet.file(BASE, "data/broker"))) {
      assertThat(files.mapToLong(one -> one.toFile().length()).sum()).isLessThan(20_000_000);
    }
  }

  private static List<ProcessHandle> brokers() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().command().orElse("").endsWith("java"))
        .toList();
  }

  @Test
  void aMemberThatIsNoOperatorGetsNothingByATaskOfItsOwn() throws Exception {
    fleet.join("van-1", accepting());
    fleet.join("van-2", "");
    fleet.awaitAll();
    Files.writeString(maps.resolve("a"), "secret");
    String add = "task add file-get --on van-1 --param path=" + maps + "/a --unchecked --wait";
    assertThat(fleet.type("van-2", add, Optional.empty()).err()).contains("only operators");
  }

  @Test
  @Shows({"Y-1", "Y-4"})
  void aTransferContinuesAfterCutsAndRestartsBesideOrders() throws Exception {
    try (TcpProxy cable = TcpProxy.to(fleet.port())) {
      fleet.join("van-1", accepting(), http(cable.port(), ""));
      fleet.awaitAll();
      cable.limitRate(100_000);
      Path file = random(folder.resolve("maps.tar"), 20_000_000);
      ok("file put " + file + " --on van-1 --to " + maps);
      await(TIMEOUT).until(this::newest, row -> row.number("bytes") > 300_000);
      ok("task add update-maps --on van-1 --wait");
      cable.cut();
      cable.heal();
      fleet.stop("van-1");
      fleet.stop(BASE);
      Path part = maps.resolve(namesIn(maps).get(0));
      assertThat(part.getFileName().toString()).endsWith(".part");
      // As if all but the last pieces had arrived, and a power failure had left junk after them.
      byte[] bytes = Files.readAllBytes(file);
      bytes[19_000_000] ^= 1;
      Files.write(part, bytes);
      long before = cable.bytesFromTarget();
      cable.limitRate(0);
      fleet.start(BASE);
      assertThat(newest().text("status")).isEqualTo("running");
      fleet.start("van-1");
      awaitNewest("status", "done");
      assertThat(maps.resolve("maps.tar")).hasSameBinaryContentAs(file);
      assertThat(cable.bytesFromTarget() - before).isLessThan(5_000_000);

      cable.limitRate(100_000);
      ok("file put " + random(file, 19_000_000) + " --on van-1 --to " + maps);
      await(TIMEOUT).until(() -> namesIn(maps).size() == 2);
      ok("task cancel " + newest().text("id"));
      await(TIMEOUT).until(() -> namesIn(maps).equals(List.of("maps.tar")));
      assertThat(maps.resolve("maps.tar")).hasSize(20_000_000);
    }
  }

  @Test
  @Shows("Y-3")
  void aFileThatChangesWhileItIsFetchedNeverAppears() throws Exception {
    try (TcpProxy cable = TcpProxy.to(fleet.port())) {
      fleet.join("van-1", accepting(), http(cable.port(), ""));
      fleet.awaitAll();
      cable.limitRate(100_000);
      Path file = random(maps.resolve("rover.csv"), 20_000_000);
      String id = fleet.add("task add file-get --on van-1 --param path=" + file + " --unchecked");
      await(TIMEOUT).until(this::newest, row -> row.number("bytes") > 0);
      await(TIMEOUT)
          .until(() -> fleet.type("task show " + id).out().contains("running: transfer: "));
      assertThat(fleet.type("why task " + id).out()).containsPattern("Now: Transfer: [0-9]+ %");
      Files.write(file, new byte[20_000_000], StandardOpenOption.WRITE);
      cable.limitRate(0);
      assertThat(fleet.type("task output " + id + " --wait").err())
          .contains("changed during the transfer");
      await(TIMEOUT).until(() -> namesIn(fleet.file(BASE, "data/transfers")).isEmpty());
    }
  }

  @Test
  @Shows("Y-6")
  void aMeteredLinkCarriesOnlyWhatWasAcceptedAndFitsItsBudget() throws Exception {
    fleet.join("van-1", accepting(), http(fleet.port(), ", metered: 10 MB a month"));
    fleet.awaitAll();
    Path there = random(maps.resolve("rover.csv"), 300_000);
    String get = "file get van-1 " + there + " --to " + folder;
    assertThat(fleet.type(get).err()).contains("this costs 300.0 kB", "--yes");
    ok(get + " --yes");
    assertThat(folder.resolve("rover.csv")).hasSameBinaryContentAs(there);

    String put =
        "file put " + random(folder.resolve("maps.tar"), 9_000_000) + " --on van-1 --to " + maps;
    assertThat(fleet.type(put).err()).contains("this costs 9.0 MB on the metered link to van-1");
    String large = "file get van-1 " + random(maps.resolve("large"), 9_000_000) + " --to " + folder;
    assertThat(fleet.type(large + " --yes").err()).contains("budget");
    ok(put + " --yes");
    awaitNewest("waits", "budget");
    assertThat(maps.resolve("maps.tar")).doesNotExist();
  }

  @Test
  @Shows("Y-5")
  void aGatewayPassesFilesOnAndAFolderCarriesNone() throws Exception {
    int port = FreePort.find();
    Path shared = Files.createDirectory(folder.resolve("shared"));
    String viaFolder = "{name: nas, files: '" + shared + "'}";
    fleet.join(
        "van-1",
        "http: {links: \"127.0.0.1:" + port + "\"}\n",
        http(fleet.port(), "") + ", " + viaFolder);
    fleet.join("van-2", accepting(), http(port, ""));
    fleet.join("van-3", accepting(), viaFolder);
    for (String van : fleet.vans()) {
      fleet.start(van);
    }
    fleet.vans().forEach(van -> fleet.awaitReachable(van, true));
    Path file = random(folder.resolve("maps.tar"), 1_000_000);
    ok("file put " + file + " --on van-2 --to " + maps + " --wait");
    ok("file get van-2 " + maps + "/maps.tar --to " + folder.resolve("back"));
    assertThat(folder.resolve("back")).hasSameBinaryContentAs(file);
    Lab.Result narrow = fleet.type("doctor --on van-3");
    assertThat(narrow.exit()).isEqualTo(Exit.DEGRADED);
    assertThat(narrow.err()).contains("van-3 is reachable only by radio, folder or USB drive");
  }
}
