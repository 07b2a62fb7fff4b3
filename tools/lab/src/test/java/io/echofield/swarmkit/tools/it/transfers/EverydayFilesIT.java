package io.echofield.swarmkit.tools.it.transfers;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users of cp and scp expect of names and permissions, and of what they have fetched. */
@Needs.Time
class EverydayFilesIT {
  @TempDir Path folder;
  private OrderedFleet fleet;
  private TcpProxy cable;
  private Path there;
  private Path here;

  @BeforeEach
  void start() throws Exception {
    there = Files.createDirectory(folder.resolve("there"));
    here = Files.createDirectory(folder.resolve("here"));
    fleet = new OrderedFleet(folder, 1, "");
    cable = TcpProxy.to(fleet.port());
    fleet.join(
        "van",
        "accept: {files: ['%s'], logs: [no-such-unit]}\n".formatted(there),
        "{name: hq, http: \"http://127.0.0.1:%s\"}".formatted(cable.port()));
    fleet.awaitAll();
  }

  @AfterEach
  void stop() throws Exception {
    fleet.close();
    cable.close();
  }

  @CanIgnoreReturnValue
  private Lab.Result ok(String line) {
    Lab.Result result = fleet.type(line);
    assertThat(result.exit()).as("%s", result).isZero();
    return result;
  }

  private static Path write(Path file, String text, String mode) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(file, text), PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  private AnswerFields newest() {
    return fleet.ask("file.list", Map.of()).docs("transfers").get(0);
  }

  private static List<Path> filesIn(Path place) throws IOException {
    try (Stream<Path> files = Files.exists(place) ? Files.list(place) : Stream.empty()) {
      return files.toList();
    }
  }

  @Test
  void namesAndModesMeanWhatTheyMeanToCp() throws Exception {
    Path secret = write(here.resolve("Main$Inner.conf"), "secret", "rwx------");
    Path odd = write(here.resolve("{Z%C3%BC}"), "open", "rw-r--r--");
    Path deep = there.resolve("a/b");
    ok("file put %s %s --on van --to %s//./ --wait".formatted(secret, odd, deep));
    assertThat(mode(deep.resolve("Main$Inner.conf"))).isEqualTo("rw-------");
    assertThat(deep.resolve("{Z%C3%BC}")).hasContent("open");

    Path conf = write(there.resolve("app.conf"), "old", "rw-r-----");
    ok("file put " + secret + " --on van --to " + conf + " --wait");
    assertThat(conf).hasContent("secret");
    ok("file put " + odd + " --on van --to " + there + " --as app.conf --wait");
    assertThat(conf).hasContent("open");
    assertThat(mode(conf)).isEqualTo("rw-r-----");
    assertThat(fleet.type("file put %s %s --on van --to /a --as b".formatted(secret, odd)).err())
        .contains("the same name");

    String get = "file get van " + deep + "/Main$Inner.conf --to ";
    assertThat(ok(get + "-").out()).isEqualTo("secret");
    assertThat(ok(get + here + "/$copy").out()).doesNotContain("unknown");
    ok("file get van " + conf + " --to " + folder);
    assertThat(mode(folder.resolve("app.conf")))
        .isEqualTo(mode(Files.copy(conf, folder.resolve("by-cp"))));
    assertThat(mode(here.resolve("$copy"))).isEqualTo("rw-------");
    Path link = Files.createSymbolicLink(here.resolve("link"), write(odd, "", "rw-rw----"));
    ok(get + link + " --yes");
    assertThat(odd).hasContent("secret");
    assertThat(mode(odd)).isEqualTo("rw-rw----");
    assertThat(fleet.type(get + here + "/missing/").exit()).isEqualTo(Exit.CANNOT_CREATE);
    assertThat(filesIn(here)).hasSize(4);

    Files.createFile(there.resolve(".hidden"));
    Files.createSymbolicLink(there.resolve("out"), here);
    assertThat(ok("file list van").out()).contains(there + "/");
    assertThat(ok("file list van " + there + "/").out())
        .containsPattern("(?s) a/\n.* 4 B +app.conf\n")
        .doesNotContain("hidden", "out");
    assertThat(ok("file list van " + deep + " -o jsonl").out().lines()).hasSize(2);
    assertThat(fleet.type("file list van " + there + "/out").err()).contains("is a link");
    assertThat(fleet.type("file list van " + here).err()).contains("config accept files=" + here);
    assertThat(fleet.type("file get van " + deep + "/ --to -").err()).contains("only one file");
    assertThat(fleet.type("logs van no-such-unit.service").err()).doesNotContain("config accept");

    for (String on : List.of("van", "v*")) {
      Lab.Result refused = fleet.type("file put " + odd + " --on " + on + " --to /opt/x --wait");
      assertThat(refused.exit()).isEqualTo(Exit.FAILED);
      assertThat(refused.err()).contains("not accepted on van", there.toString());
    }
    assertThat(ok("file put " + odd + " --on van --to " + deep + " --dry-run").err())
        .doesNotContain("not accepted");
    assertThat(fleet.ask("status", Map.of()).docs("problems"))
        .as("the operator has read these refusals")
        .noneMatch(problem -> problem.text("code").equals("task-failed") && !problem.has("known"));
    ok("status -o json");
  }

  @Test
  void aPutNamesItsFileAsWithScp() throws Exception {
    FileTime old = FileTime.fromMillis(1_700_000_000_123L);
    Path hosts = Files.setLastModifiedTime(Files.writeString(here.resolve("hosts"), "new"), old);
    Files.writeString(there.resolve("app.conf"), "old");
    Files.createDirectories(there.resolve("a/hosts"));
    Map<String, String> places =
        Map.of(
            "hosts",
            "hosts",
            "app.conf",
            "app.conf",
            "a/hosts",
            "a/hosts/hosts",
            "b/hosts/",
            "b/hosts/hosts",
            "c",
            "c/hosts");
    for (Map.Entry<String, String> place : places.entrySet()) {
      ok("file put " + hosts + " --on van --wait --to " + there + "/" + place.getKey());
      assertThat(there.resolve(place.getValue())).hasContent("new");
      assertThat(Files.getLastModifiedTime(there.resolve(place.getValue()))).isEqualTo(old);
    }
    assertThat(fleet.type("file put " + hosts + " –on van").err())
        .contains("argument 4 contains U+2013 (en dash)");
    Lab.Result pasted =
        fleet.type(
            "file put "
                + hosts
                + " --on van --to "
                + there
                + "/hosts"
                + Character.toString(0x200B));
    assertThat(pasted.exit()).isEqualTo(Exit.USAGE);
    assertThat(pasted.err()).contains("U+200B");
  }

  @Test
  void aGetTakesFoldersPatternsAndSeveralMachines() throws Exception {
    FileTime old = FileTime.fromMillis(1_700_000_000_123L);
    Files.createDirectories(there.resolve("day/empty"));
    Files.setLastModifiedTime(Files.writeString(there.resolve("day/a.csv"), "a"), old);
    Files.writeString(there.resolve("day/b.log"), "b");

    String folderGet = "file get van " + there + " --to " + here;
    assertThat(ok(folderGet).out()).contains("2 saved");
    assertThat(here.resolve("there/day/empty")).isEmptyDirectory();
    assertThat(ok(folderGet).out()).contains("0 saved, 2 unchanged");
    Files.createFile(there.resolve("day/.env"));
    assertThat(ok(folderGet).err()).contains("1 skipped");
    Path edited = Files.writeString(here.resolve("there/day/b.log"), "mine");
    assertThat(fleet.type(folderGet).exit()).isEqualTo(Exit.FAILED);
    assertThat(edited).hasContent("mine");
    ok("file get van " + there + "/*/*.csv --to " + here);
    assertThat(filesIn(here.resolve("day"))).containsExactly(here.resolve("day/a.csv"));
    assertThat(fleet.type("file get van " + there + "/*.csv --to " + here).err())
        .contains("nothing matches");
    assertThat(fleet.ask("status", Map.of()).docs("problems"))
        .noneMatch(problem -> problem.text("code").equals("task-failed"));

    fleet.join("van-10", "");
    fleet.join("van-2", "");
    assertThat(fleet.ask("node.match", Map.of("on", "van*")).texts("nodes"))
        .containsExactly("van", "van-2", "van-10");
    assertThat(fleet.type("file get van* " + there + "/day/a.csv --to " + here).exit())
        .as("two machines are away")
        .isEqualTo(Exit.DEGRADED);
    assertThat(Files.getLastModifiedTime(here.resolve("van/a.csv"))).isEqualTo(old);
  }

  @Test
  void oddNamesAreSentOrNamedAndAdviceKeepsTheDestination() throws Exception {
    String latin1 = "for d; do echo cheese >\"$d/$(printf 'k\\344se')\"; done";
    assertThat(
            new ProcessBuilder("sh", "-c", latin1, "sh", here.toString(), there.toString())
                .start()
                .waitFor())
        .isZero();
    String put = "file put " + filesIn(here).get(0) + " --on van --to " + there;
    assertThat(fleet.type(put).err()).contains("is not UTF-8", "--as NAME");
    assertThat(fleet.type(put + " --as .env").err()).contains("hidden files are not transferred");
    ok(put + " --as kaese --wait");
    assertThat(there.resolve("kaese")).hasContent("cheese");
    assertThat(ok("file list van " + there).out()).contains("kaese", "unsupported names: 1");

    fleet.stop("van");
    fleet.awaitReachable("van", false);
    assertThat(
            fleet
                .type("file get van " + there + "/kaese --to " + here + "/got")
                .err()
                .replaceAll("\\s+", " "))
        .contains("--to " + here + "/got", "If it is a folder");
    assertThat(
            fleet
                .type("file get van " + there + "/ --to " + here + "/all")
                .err()
                .replaceAll("\\s+", " "))
        .contains("with the path '" + there + "/*'")
        .doesNotContain("task output");
  }

  @Test
  void aFileThatIsRotatedDuringItsFetchArrivesAsItWas() throws Exception {
    for (int size : List.of(2_000_000, 17_000_000)) {
      byte[] bytes = new byte[size];
      new SplittableRandom(size).nextBytes(bytes);
      Path file = Files.write(there.resolve("latest"), bytes);
      cable.limitRate(100_000);
      String id = fleet.add("task add file-get --on van --param path=" + file + " --unchecked");
      await(TIMEOUT).until(this::newest, row -> row.number("bytes") > 0);
      if (size == 2_000_000) {
        Files.writeString(file, "truncated");
      } else {
        Files.move(
            Files.writeString(there.resolve("next"), "new"), file, StandardCopyOption.ATOMIC_MOVE);
      }
      cable.limitRate(0);
      ok("task output " + id + " --wait --yes --to " + here);
      assertThat(Files.mismatch(here.resolve("latest"), Files.write(file, bytes))).isEqualTo(-1);
      await(TIMEOUT).until(() -> filesIn(fleet.file("van", "data/transfers")).isEmpty());
    }
  }

  @Test
  void whatWasFetchedIsShownAgainWithoutItsMachineAndItsTask() throws Exception {
    Files.createFile(fleet.file("van", "verbose"));
    String order = fleet.add("task add update-maps --on van");
    ok("task show " + order + " --wait");
    String output = ok("task output " + order).out();
    String fetch = newest().text("id");
    assertThat(ok("task output " + order).out()).hasLineCount(20_001).isEqualTo(output);
    assertThat(newest().text("id")).as("asked only once").isEqualTo(fetch);
    fleet.stop("van");
    fleet.awaitReachable("van", false);
    assertThat(ok("task output " + order).out()).isEqualTo(output);

    // What tasks leave that the ledger no longer has.
    fleet.stop(BASE);
    String get = "a".repeat(32);
    String put = "b".repeat(32);
    Path spool = Files.createDirectories(fleet.file(BASE, "data/transfers"));
    Files.writeString(spool.resolve(get + "-1"), "readings");
    Files.writeString(spool.resolve(get + ".part"), "rest");
    Files.writeString(fleet.file(BASE, "data/outputs/" + "c".repeat(32) + ".txt"), "a log\n");
    Path part =
        Files.createFile(
            here.resolve(".echofield-" + new TaskId(Bytes.ofHex(put)).key() + ".part"));
    Files.writeString(spool.resolve(put + ".put"), part.toString());
    fleet.start(BASE);
    await(TIMEOUT).until(() -> filesIn(spool).equals(List.of(spool.resolve(get + "-1"))));
    assertThat(part).doesNotExist();
    assertThat(ok("task output aaaa").out()).isEqualTo("readings");
    assertThat(ok("task output cccc").out()).isEqualTo("a log\n");
  }
}
