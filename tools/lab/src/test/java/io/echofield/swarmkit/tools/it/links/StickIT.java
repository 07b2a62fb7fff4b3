package io.echofield.swarmkit.tools.it.links;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Machines without any link, and a stick with a file system of its own that travels. */
@Needs.Time
class StickIT extends InLab {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private Stick stick;

  @AfterEach
  void pullOut() throws Exception {
    lab.close();
    if (stick != null) {
      stick.pull();
    }
  }

  /** From a to b and back; each of them loses the stick once while it writes. */
  @Test
  @Needs.Root
  @Needs.Tools
  void nodesConvergeThoughTheStickIsPulledOutInMidWrite() throws Exception {
    Lab.Node a = lab.agent("a");
    Lab.Node b = lab.agent("b");
    Path placeOfA = place(a);
    Path placeOfB = place(b);
    stick = Stick.make(folder.resolve("stick.img"));
    a.addNotify("first");

    stick.mountAt(placeOfA);
    untilComplete(a);
    pulledInMidWrite(a, placeOfA);
    stick.mountAt(placeOfA);
    untilComplete(a);
    stick.unmount();

    stick.mountAt(placeOfB);
    untilComplete(b);
    assertThat(b.taskIds()).containsAll(a.taskIds());
    pulledInMidWrite(b, placeOfB);
    stick.mountAt(placeOfB);
    untilComplete(b);
    stick.unmount();

    stick.mountAt(placeOfA);
    untilComplete(a);
    assertThat(stick.names(placeOfA)).allMatch(name -> name.matches("[ab]-.*[0-9][.]bundle"));
    stick.unmount();
    assertThat(a.taskIds()).hasSize(3);
    assertThat(a.ledger()).isEqualTo(b.ledger());
    assertThat(heads(a)).isEqualTo(heads(b));
    assertThat(inbox(a).number("owed")).as("b has shown to hold everything").isZero();
  }

  /** The medium stops answering, is gone, and what was begun ends on it without a name. */
  private void pulledInMidWrite(Lab.Node node, Path place) throws Exception {
    List<String> before = stick.names(place);
    stick.freeze();
    node.addNotify("while " + node.name() + " writes");
    await("it writes", TIMEOUT).until(() -> inbox(node).text("reason").startsWith("writing"));
    assertThat(node.taskIds()).as("the node keeps working").isNotEmpty();
    stick.pull();
    await("it knows", TIMEOUT).until(() -> !inbox(node).text("state").equals("connecting"));
    assertThat(place).as("the folder below is not the stick").isEmptyDirectory();
    stick.mountAt(folder.resolve("look"));
    assertThat(stick.names(folder.resolve("look"))).containsExactlyElementsOf(before);
    stick.unmount();
  }

  @Test
  void aMachineJoinsByFileAloneAndRunsTasksFromAFile() throws Exception {
    Lab.Node base = lab.agent("base");
    Lab.Node van = lab.agent("new");
    base.ask("swarm.create", Map.of("title", "Depot", "port", FreePort.find()));
    Path key = folder.resolve("van-2.key");
    run("swarm", "invite", "van-2", "--file", key.toString(), "--offline", "-n", "base");
    Map<String, Object> text = Map.of("text", "by hand");
    base.ask("task.add", Map.of("action", "notify", "on", "van-2", "params", text));
    Path there = folder.resolve("there.bundle");
    run("sync", "export", there.toString(), "-n", "base");

    run("join", key.toString(), "-n", "new", "--yes");
    assertThat(run("sync", "import", there.toString(), "-n", "van-2").out()).contains("by base");
    await("it is done", TIMEOUT).until(() -> done(van) == 1);
    Path back = folder.resolve("back.bundle");
    run("sync", "export", back.toString(), "--for", "base", "-n", "van-2");
    run("sync", "import", back.toString(), "-n", "base");
    assertThat(done(base)).isEqualTo(1);
  }

  private static int done(Lab.Node node) {
    return node.ask("task.list", Map.of("status", "done", "hide_internal", true))
        .docs("tasks")
        .size();
  }

  private Lab.Result run(String... arguments) throws Exception {
    Lab.Result result = lab.run(arguments);
    assertThat(result.exit()).as(result.toString()).isZero();
    return result;
  }

  /** Where a node finds its sticks. */
  private Path place(Lab.Node node) throws IOException {
    Path place = Files.createDirectory(folder.resolve("media-" + node.name()));
    node.ask("sync.inbox", Map.of("folder", place.toString()));
    return place;
  }

  private static void untilComplete(Lab.Node node) {
    await(node.name() + " has taken and left everything", TIMEOUT)
        .until(() -> inbox(node).text("state").equals("up"));
  }

  private static AnswerFields inbox(Lab.Node node) {
    return node.ask("link.list", Map.of()).docs("links").get(0);
  }

  private static String heads(Lab.Node node) {
    return node.ask("ledger.heads", Map.of()).text("heads");
  }

  /** An ext4 in a file, at one place at a time. */
  private static final class Stick {
    private final Path image;
    private final Path behind;
    private boolean frozen;
    private Path place;

    private Stick(Path image) {
      this.image = image;
      this.behind = image.resolveSibling("behind");
    }

    static Stick make(Path image) throws Exception {
      Stick stick = new Stick(image);
      run("truncate", "-s", "16M", image.toString());
      run("mkfs.ext4", "-q", image.toString());
      Files.createDirectories(stick.behind);
      return stick;
    }

    void mountAt(Path where) throws Exception {
      Files.createDirectories(where);
      asRoot("mount", "-o", "loop", image.toString(), where.toString());
      asRoot("chmod", "777", where.toString());
      place = where;
    }

    void unmount() throws Exception {
      // Somebody may be looking at it just now.
      await(TIMEOUT).until(() -> run(List.of("umount", "" + place)) == 0);
      place = null;
    }

    /** From now on every write waits. */
    void freeze() throws Exception {
      asRoot("mount", "--bind", place.toString(), behind.toString());
      asRoot("fsfreeze", "-f", behind.toString());
      frozen = true;
    }

    /** It is gone from its place at once, whoever writes. */
    void pull() throws Exception {
      if (place != null) {
        asRoot("umount", "-l", place.toString());
        place = null;
      }
      if (frozen) {
        asRoot("fsfreeze", "-u", behind.toString());
        asRoot("umount", "-l", behind.toString());
        frozen = false;
      }
    }

    /** Names of finished files. */
    List<String> names(Path where) throws IOException {
      try (Stream<Path> files = Files.list(where.resolve("echofield"))) {
        return files
            .map(file -> file.getFileName().toString())
            .filter(name -> !name.startsWith("."))
            .sorted()
            .toList();
      }
    }

    private static void asRoot(String... command) throws Exception {
      assertThat(run(List.of(command))).as("%s", List.of(command)).isZero();
    }

    private static int run(String... command) throws Exception {
      return run(List.of(command));
    }

    private static int run(List<String> command) throws Exception {
      return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
  }
}
