package io.echofield.swarmkit.tools.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.feature.carry.bundle.BundleAuthor;
import io.echofield.swarmkit.feature.carry.bundle.BundleFiles;
import io.echofield.swarmkit.feature.carry.bundle.LedgerSource;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.ScriptedAgent;
import io.echofield.swarmkit.wire.BundleManifest;
import io.echofield.swarmkit.wire.BundleWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Imports from removable disks with files of several swarms, by a node of the swarm {@value #OWN}.
 */
class CarryCommandsTest {
  private static final String OWN = "00";
  private static final String OTHER = "11";

  @TempDir private Path stick;
  private List<String> inboxes = List.of();
  private List<String> laterInboxes = List.of();

  private final ScriptedAgent agent =
      new ScriptedAgent() {
        @Override
        public ApiAnswer call(String verb, Map<String, Object> arguments) {
          return answer(verb, arguments);
        }
      };

  @ParameterizedTest
  @CsvSource({
    "own other,          0",
    "other own,          0",
    "other,             77",
    "other damaged,      1",
    "own damaged other,  1"
  })
  void importSkipsFilesOfOtherSwarmsInAFolder(String files, int exit) throws IOException {
    int number = 0;
    for (String kind : files.split(" ")) {
      Path file = stick.resolve(++number + "-" + kind + ".bundle");
      if (kind.equals("damaged")) {
        Files.writeString(file, "no bundle");
      } else {
        write(file, kind.equals("own") ? OWN : OTHER);
      }
    }
    for (String command : List.of("import", "verify")) {
      assertThat(agent.run("sync", command, stick.toString())).isEqualTo(exit);
      assertThat(agent.err()).isEmpty();
      assertThat(agent.out().lines().filter(line -> line.startsWith("good ")).count())
          .isEqualTo(files.contains("own") ? 1 : 0);
      assertThat(agent.out()).contains("-other.bundle is of another swarm");
      assertThat(agent.out().contains("-damaged.bundle cannot be used"))
          .isEqualTo(files.contains("damaged"));
    }
  }

  @Test
  void theDocumentListsEveryFile() throws IOException {
    write(stick.resolve("a.bundle"), OTHER);
    write(stick.resolve("b.bundle"), OWN);
    assertThat(agent.run("sync", "import", stick.toString(), "-o", "json")).isZero();
    assertThat(JSON.std.mapFrom(agent.out()))
        .containsEntry("good", true)
        .extracting("files", InstanceOfAssertFactories.LIST)
        .satisfiesExactly(
            other ->
                assertThat(other)
                    .hasToString(
                        "{file=%s/a.bundle, good=false, refused=true, fault=%s, next=join it}"
                            .formatted(stick, stick + "/a.bundle is of another swarm")),
            own -> assertThat(own.toString()).contains("b.bundle", "good=true", "new="));
  }

  @ParameterizedTest
  @CsvSource({
    "1 2 3 4, ",
    "1 3 4,   van-1.bundle.2: volume 2 of an export by van-1 is missing",
    "4,       van-1.bundle: volumes 1 to 3 of an export by van-1 are missing",
    "1 2 3,   van-1.bundle.4: volume 4 of an export by van-1 is missing"
  })
  void reportsMissingVolumesInAFolder(String volumes, String missing) throws IOException {
    for (String volume : volumes.split(" ")) {
      writeVolume(Integer.parseInt(volume), 4);
    }
    for (String command : List.of("import", "verify")) {
      assertThat(agent.run("sync", command, stick.toString())).isEqualTo(missing == null ? 0 : 1);
      assertThat(agent.out().lines().filter(line -> line.startsWith("good ")))
          .hasSize(volumes.split(" ").length);
      assertThat(agent.out().replaceAll("\\s+", " "))
          .contains(missing == null ? "" : "missing " + stick + "/" + missing)
          .matches(text -> missing != null || !text.contains("missing"));
    }
    agent.run("sync", "import", stick.toString(), "-o", "json");
    assertThat(JSON.std.mapFrom(agent.out())).containsEntry("good", missing == null);
    assertThat(agent.out().contains("\"missing\":\"" + stick)).isEqualTo(missing != null);
  }

  @Test
  void ignoresVolumesOfAnOlderLongerExport() throws IOException {
    writeVolume(1, 1);
    writeVolume(3, 3);
    assertThat(agent.run("sync", "import", stick.toString())).isZero();
  }

  @Test
  void ignoresGapsInInboxFiles() throws IOException {
    writeVolume(1, 2);
    Path file = stick.resolve("van-1-78e9fb33.4.bundle");
    Files.move(stick.resolve("van-1.bundle"), file);
    assertThat(agent.run("sync", "import", file.toString())).isZero();
    assertThat(agent.run("sync", "import", stick.toString())).isZero();
  }

  @Test
  void aSingleFileOfAnotherSwarmIsAnError() throws IOException {
    write(stick.resolve("a.bundle"), OTHER);
    assertThat(agent.run("sync", "import", stick.resolve("a.bundle").toString()))
        .isEqualTo(Exit.DENIED);
    assertThat(agent.err()).contains("is of another swarm; join it");
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "up, 0", "up away, 0", "up connecting, 2", "down up, 2"})
  void theExitCodeOfInboxSaysWhetherToUnmount(String states, int exit) {
    inboxes = states.isEmpty() ? List.of() : List.of(states.split(" "));
    assertThat(agent.run("sync", "inbox")).isEqualTo(exit);
    assertThat(agent.run("sync", "inbox", "-o", "json")).isEqualTo(exit);
  }

  @ParameterizedTest
  @CsvSource({"up, 0", "down, 2", "away, 2"})
  void waitingSucceedsOnlyIfTheCopyEnds(String laterState, int exit) {
    inboxes = List.of("connecting");
    laterInboxes = List.of(laterState);
    assertThat(agent.run("sync", "inbox", "--wait")).isEqualTo(exit);
  }

  @ParameterizedTest
  @CsvSource({"'', 2", "away, 2", "away away, 2", "away up, 0", "down up, 2"})
  void waitingSucceedsOnlyWithADrive(String states, int exit) {
    inboxes = states.isEmpty() ? List.of() : List.of(states.split(" "));
    assertThat(agent.run("sync", "inbox", "--wait")).isEqualTo(exit);
  }

  @Test
  void aReadOnlyDiskIsNotReportedAsFull() {
    SyncExportCommand.requireWritable(stick);
    Path readOnly = Path.of(URI.create("jrt:/"));
    assertThatExceptionOfType(Failure.class)
        .isThrownBy(() -> SyncExportCommand.requireWritable(readOnly))
        .withMessageContaining("it is mounted read-only")
        .satisfies(refused -> assertThat(refused.next()).startsWith("mount it writable"));
  }

  /** Writes one volume of an export without entries. */
  private void writeVolume(int volume, int last) throws IOException {
    SwarmId swarm = new SwarmId(Bytes.ofHex(OWN.repeat(16)));
    Signer signer = Ed25519Signer.ofSeed(Bytes.ofHex("01".repeat(32)));
    BundleManifest manifest =
        new BundleManifest(signer.author(), HybridTime.ofWall(1_000), 0, volume);
    Path file = BundleFiles.volume(stick.resolve("van-1.bundle"), volume);
    try (OutputStream to = Files.newOutputStream(file)) {
      new BundleWriter(to, new SwarmHash(swarm), swarm, signer, manifest).end(volume < last);
    }
  }

  private static void write(Path file, String swarm) throws IOException {
    LedgerSource empty =
        new LedgerSource() {
          @Override
          public List<LogState> logs() {
            return List.of();
          }

          @Override
          public List<StoredEntry> entriesAfter(long arrival) {
            return List.of();
          }
        };
    BundleAuthor maker =
        new BundleAuthor(
            Ed25519Signer.ofSeed(Bytes.ofHex("01".repeat(32))),
            new SwarmId(Bytes.ofHex(swarm.repeat(16))),
            "",
            Optional::empty);
    new BundleFiles(maker, empty, BundleFiles.FAT_BYTES_MAX, (doing, done, total) -> {})
        .write(SeqRanges.NONE, number -> file);
  }

  private ApiAnswer answer(String verb, Map<String, Object> arguments) {
    if (verb.equals("sync.inboxes")) {
      if (arguments.containsKey("continued")) {
        inboxes = laterInboxes;
      }
      return new ApiAnswer(
          Exit.OK,
          Map.of(
              "links",
              inboxes.stream().map(state -> Map.of("name", "stick", "state", state)).toList()));
    }
    if (verb.equals("sync.take")) {
      return new ApiAnswer(Exit.OK, Map.of("entries", 1, "new", 1));
    }
    return OWN.repeat(16).equals(arguments.get("swarm"))
        ? new ApiAnswer(Exit.OK, Map.of("node", "van-1", "state", "open"))
        : ApiAnswer.error(Exit.DENIED, arguments.get("file") + " is of another swarm", "join it");
  }
}
