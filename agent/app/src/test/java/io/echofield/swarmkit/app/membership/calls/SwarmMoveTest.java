package io.echofield.swarmkit.app.membership.calls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is in its old swarm or in the new one, wherever a crash stops the move. */
class SwarmMoveTest {
  @TempDir Path root;
  private NodeFolders folders;

  @BeforeEach
  void aMember() throws IOException {
    folders = new NodeFolders(root.resolve("node"));
    PrivateText.ensureFolder(folders.keys());
    write("keys/node.key", "mine");
    write("keys/swarm.key", "old");
    write("keys/authority.key", "old");
    write("store/run", "old");
    write("continuity", "old");
    write("fleet.yaml", "old");
  }

  @Test
  void filesOfTheSwarmMoveAndFilesOfTheNodeStay() throws Exception {
    Optional<Path> past = SwarmMove.replaceFiles(folders, SwarmMoveTest::fresh);
    assertThat(now())
        .containsExactlyInAnyOrderEntriesOf(
            Map.of(
                "keys/node.key", "mine",
                "keys/swarm.key", "new",
                "fleet.yaml", "new",
                "entered", "time"));
    assertThat(files(past.orElseThrow()))
        .containsExactlyInAnyOrderEntriesOf(
            Map.of(
                "keys/swarm.key", "old",
                "keys/authority.key", "old",
                "store/run", "old",
                "continuity", "old",
                "fleet.yaml", "old"));
  }

  @Test
  void secondCopiesOfTheOldSwarmAreDeleted() throws Exception {
    write("keys/copy-of-swarm.key", "old");
    write("keys/copy-of-authority.key", "old");
    write("keys/copy-of-join.key", "old");
    write("copy-of-fleet.yaml", "old");
    assertThat(SwarmMove.replaceFiles(folders, SwarmMoveTest::fresh)).isPresent();
    assertThat(files(folders.root()).keySet()).noneMatch(name -> name.contains("copy-of"));
  }

  @Test
  void theOldLedgerKeepsNoReserve() throws Exception {
    write("store/journal/.reserve", "zeros");
    Path past = SwarmMove.replaceFiles(folders, SwarmMoveTest::fresh).orElseThrow();
    assertThat(past.resolve("store/journal")).isEmptyDirectory();
  }

  /** A membership file brings the key of another node. */
  @Test
  void aSuppliedKeyReplacesTheNodesOwn() throws Exception {
    Optional<Path> past =
        SwarmMove.replaceFiles(
            folders,
            fresh -> {
              fresh(fresh);
              key(fresh);
            });
    assertThat(now()).containsEntry("keys/node.key", "given");
    assertThat(files(past.orElseThrow())).containsEntry("keys/node.key", "mine");
  }

  private static void key(NodeFolders fresh) {
    try {
      Files.writeString(fresh.keys().resolve("node.key"), "given");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aFailureBeforeTheDecisionChangesNothing() throws Exception {
    Map<String, String> before = now();
    assertThatExceptionOfType(AgentException.class)
        .isThrownBy(() ->
            SwarmMove.replaceFiles(
                folders,
                fresh -> {
                  fresh(fresh);
                  throw new AgentException(Exit.CANNOT_CREATE, "the disk is full", "", null);
                }));
    assertThat(SwarmMove.finish(folders)).isEmpty();
    assertThat(now()).isEqualTo(before);
    assertThat(SwarmMove.replaceFiles(folders, SwarmMoveTest::fresh)).isPresent();
  }

  /** Tries each state that a crash can leave: the first 0 to n moves were done. */
  @Test
  void aDecidedMoveIsCompletedAtTheNextStart() throws Exception {
    Map<String, String> whole = null;
    for (int done = 0; done <= MOVES.length; done++) {
      Path node = root.resolve("crash-" + done);
      copy(folders.root(), node);
      fresh(new NodeFolders(node.resolve("entering")));
      PrivateText.ensureFolder(node.resolve("entering/past/keys"));
      for (String[] move : java.util.Arrays.copyOf(MOVES, done)) {
        Files.move(node.resolve(move[0]), node.resolve(move[1]));
      }
      Optional<Path> past = SwarmMove.finish(new NodeFolders(node));
      assertThat(past.isPresent()).isEqualTo(done <= ASIDE);
      Map<String, String> files = files(node);
      Map<String, String> named = new TreeMap<>();
      files.forEach((name, text) -> named.put(name.replaceFirst("^past-[^/]*", "past"), text));
      whole = whole == null ? named : whole;
      assertThat(named).as("after %s moves", done).isEqualTo(whole).hasSize(9);
    }
  }

  /** A key store is useless without its own password. */
  @Test
  void aNewBrokerKeyArrivesWithItsPasswordAfterEachCrash() throws Exception {
    String[][] moves = {
      {"store", "entering/past/store"},
      {"keys/broker.password", "entering/past/keys/broker.password"},
      {"keys/broker.p12", "entering/past/keys/broker.p12"},
      {"entering/past", "past-now"},
      {"entering/keys/broker.password", "keys/broker.password"},
      {"entering/keys/broker.p12", "keys/broker.p12"},
    };
    for (String name : List.of("broker.password", "broker.p12")) {
      write("keys/" + name, "old");
      write("entering/keys/" + name, "new");
    }
    for (int done = 0; done <= moves.length; done++) {
      Path node = root.resolve("crash-" + done);
      copy(folders.root(), node);
      PrivateText.ensureFolder(node.resolve("entering/past/keys"));
      for (int move = 0; move < done; move++) {
        Files.move(node.resolve(moves[move][0]), node.resolve(moves[move][1]));
      }
      assertThat(SwarmMove.finish(new NodeFolders(node)).isPresent()).isEqualTo(done <= 3);
      assertThat(files(node))
          .as("after %s moves", done)
          .containsEntry("keys/broker.password", "new")
          .containsEntry("keys/broker.p12", "new");
    }
  }

  private static final int ASIDE = 5;

  private static final String[][] MOVES = {
    {"store", "entering/past/store"},
    {"continuity", "entering/past/continuity"},
    {"fleet.yaml", "entering/past/fleet.yaml"},
    {"keys/swarm.key", "entering/past/keys/swarm.key"},
    {"keys/authority.key", "entering/past/keys/authority.key"},
    {"entering/past", "past-now"},
    {"entering/fleet.yaml", "fleet.yaml"},
    {"entering/entered", "entered"},
    {"entering/keys/swarm.key", "keys/swarm.key"},
  };

  private static void fresh(NodeFolders fresh) {
    try {
      PrivateText.ensureFolder(fresh.keys());
      Files.writeString(fresh.keys().resolve("swarm.key"), "new");
      Files.writeString(fresh.storedSettings(), "new");
      Files.writeString(fresh.joinTimeFile(), "1");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(String name, String text) throws IOException {
    Path file = folders.root().resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Lists the files without the archive. */
  private Map<String, String> now() throws IOException {
    Map<String, String> files = files(folders.root());
    files.keySet().removeIf(name -> name.startsWith("past-"));
    files.computeIfPresent("entered", (name, time) -> time.replaceAll("[0-9]+\n", "time"));
    return files;
  }

  private static Map<String, String> files(Path folder) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(folder.relativize(file).toString(), Files.readString(file, UTF_8));
      }
    }
    return files;
  }

  private static void copy(Path from, Path to) throws IOException {
    PrivateText.ensureFolder(to.resolve("keys"));
    for (Map.Entry<String, String> file : files(from).entrySet()) {
      Path copy = to.resolve(file.getKey());
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, file.getValue());
    }
  }
}
