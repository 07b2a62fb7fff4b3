package io.echofield.swarmkit.tools.it.healing;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A machine that breaks, with services, disks and a network of its own. Needs root. Each story has
 * one, and all are the same machine: closing it ends only the story's nodes.
 */
final class HealedMachine implements AutoCloseable {
  /** For whatever must happen: a busy machine takes long. */
  static final Duration SOON = Duration.ofSeconds(90);

  private static final long BEGUN = System.nanoTime();
  private static final Duration POLL = Duration.ofMillis(300);

  /** Many at once would all be slow. */
  private static final Semaphore STARTS = new Semaphore(2, true);

  private final Lab lab;
  private final List<Lab.Node> nodes = new CopyOnWriteArrayList<>();

  HealedMachine(Lab lab) {
    this.lab = lab;
  }

  /** Copies what all stories need. */
  static void prepare(Lab lab) throws IOException {
    try (InputStream text = HealedMachine.class.getResourceAsStream("/healing/web.py")) {
      Files.copy(text, lab.folder().resolve("web.py"));
    }
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.process().destroyForcibly());
  }

  Path path(String name) {
    return lab.folder().resolve(name);
  }

  static void until(String what, Callable<Boolean> isSo) {
    await(what, SOON).pollInterval(POLL).ignoreExceptions().until(isSo);
    System.out.printf("after %d s: %s%n", (System.nanoTime() - BEGUN) / 1_000_000_000, what);
  }

  /** For so long nothing may change. */
  static void watch(int seconds) throws InterruptedException {
    TimeUnit.SECONDS.sleep(seconds);
  }

  /** Runs a command of the machine to its end. */
  void run(String... words) throws IOException, InterruptedException {
    Lab.Result result = lab.runProgram(List.of(words));
    assertThat(result.exit()).as("%s: %s", List.of(words), result).isZero();
  }

  Path program(String name, String script) throws IOException {
    Path file = Files.writeString(path(name), "#!/bin/sh\n" + script + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  // ------------------------------------------------------------- services

  /** Starts a service with an init script of its own: a Python program. */
  Service service(String name, String program) throws Exception {
    String script =
        """
        PIDFILE=%1$s.pid
        DAEMON=/usr/bin/python3
        case "$1" in
          start)
            echo start >>%1$s.starts
            [ ! -e %1$s.jam ] || exit 1
            start-stop-daemon --start --quiet --oknodo -b -m -p $PIDFILE -x $DAEMON -- %2$s ;;
          stop) start-stop-daemon --stop --quiet --oknodo -p $PIDFILE; rm -f $PIDFILE ;;
          restart) $0 stop; sleep 1; $0 start ;;
        esac
        """
            .formatted(path(name), program);
    Path file = program("init.d/" + name, script);
    // A process that another machine started at that moment may still hold the file open for
    // writing: then it can be read, but not run.
    run("/bin/sh", file.toString(), "start");
    return new Service(name, file);
  }

  /** A web server, on a port of 127.0.0.1. */
  Service web(String name, int port, String... needs) throws Exception {
    return service(name, path("web.py") + " " + port + " " + String.join(" ", needs));
  }

  final class Service {
    private final String name;
    private final Path script;

    Service(String name, Path script) {
      this.name = name;
      this.script = script;
    }

    long pid() throws IOException {
      return Long.parseLong(Files.readString(path(name + ".pid")).strip());
    }

    void signal(String signal) throws IOException, InterruptedException {
      run("/bin/kill", "-" + signal, String.valueOf(pid()));
    }

    void script(String verb) throws IOException, InterruptedException {
      run(script.toString(), verb);
    }

    /** From now on it cannot be started. */
    void jam() throws IOException {
      Files.createFile(path(name + ".jam"));
    }

    /** How often its script has started it so far. */
    int starts() throws IOException {
      return Files.readAllLines(path(name + ".starts")).size();
    }
  }

  // ------------------------------------------------------------- disks

  /**
   * Mounts a small ext4 disk of its own.
   *
   * @param old files that arrived there five days ago, each with its megabytes
   */
  Path disk(String name, int megabytes, Map<String, Integer> old) throws Exception {
    Path folder = Files.createDirectories(path(name));
    String image = path(name + ".img").toString();
    run("truncate", "-s", megabytes + "M", image);
    run("mkfs.ext4", "-q", "-F", "-m", "0", image);
    run("mount", "-o", "loop", image, folder.toString());
    StringBuilder ages = new StringBuilder();
    for (Map.Entry<String, Integer> file : old.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      write(path, file.getValue());
      run("touch", "-d", "5 days ago", path.toString());
      // No program may set this date but the one that repairs disks.
      long then = Files.getLastModifiedTime(path).toMillis() / 1_000;
      ages.append(Texts.format("set_inode_field /%s ctime @%d%n", file.getKey(), then));
    }
    unmount(folder);
    Path commands = Files.writeString(path(name + ".ages"), ages);
    run("debugfs", "-w", "-f", commands.toString(), image);
    run("mount", "-o", "loop", image, folder.toString());
    return folder;
  }

  /** A program that starts meanwhile can hold the disk for a moment. */
  void unmount(Path disk) {
    List<String> command = List.of("umount", disk.toString());
    until(disk.getFileName() + " is unmounted", () -> lab.runProgram(command).exit() == 0);
  }

  static void write(Path file, int megabytes) throws IOException {
    Files.write(file, new byte[megabytes << 20]);
  }

  // ------------------------------------------------------------- nodes

  /**
   * Starts an agent that looks every 2 s.
   *
   * @param checks below {@code health.checks}
   * @param remediation the section of that name
   */
  Patient node(String name, String links, String checks, String remediation) throws IOException {
    String text =
        """
        sync: {interval: 1s, max_age: 20s}
        %s
        health:
          interval: 2s
          checks:
            load: {degraded: 500, critical: 1000}
        %s
        remediation:
        %s
        """
            .formatted(links, checks.indent(4), remediation.indent(2));
    Files.writeString(path(name + ".yaml"), text);
    return again(name);
  }

  /** Starts an agent with the configuration that it had before. */
  Patient again(String name) throws IOException {
    STARTS.acquireUninterruptibly();
    try {
      Lab.Node node = lab.agent(name, "-c", path(name + ".yaml").toString());
      nodes.add(node);
      return new Patient(node);
    } finally {
      STARTS.release();
    }
  }

  /** Types a command of the program, which must succeed. */
  void type(String... arguments) {
    try {
      Lab.Result result = lab.run(arguments);
      assertThat(result.exit()).as("%s: %s", List.of(arguments), result).isZero();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A node, and what its rules did. */
  record Patient(Lab.Node node) {
    /** The value of a reading that the node tells of itself; below 0 if it has none. */
    double reads(String reading) {
      return node.ask("health.show", Map.of()).docs("readings").stream()
          .filter(one -> one.text("name").equals(reading))
          .mapToDouble(one -> one.doubleValue("value"))
          .findFirst()
          .orElse(-1);
    }

    /** Whether it hears so many other nodes. */
    boolean hears(int others) {
      return node.ask("node.list", Map.of()).docs("nodes").stream()
              .filter(one -> !one.text("node").equals(node.name()))
              .filter(one -> one.text("state").matches("ok|degraded|critical"))
              .count()
          == others;
    }

    boolean hasLink(String name) {
      return node.ask("link.list", Map.of()).docs("links").stream()
          .anyMatch(link -> link.text("name").equals(name));
    }

    List<AnswerFields> tasks(String action) {
      return node.ask("task.list", Map.of()).docs("tasks").stream()
          .filter(task -> task.text("action").equals(action))
          .toList();
    }

    /** All that is known of the only task of an action. */
    String story(String action) {
      List<AnswerFields> tasks = tasks(action);
      assertThat(tasks).as("%s on %s", action, node.name()).hasSize(1);
      return story(tasks.get(0));
    }

    String story(AnswerFields task) {
      Map<String, Object> id = Map.of("id", task.text("id"));
      return node.ask("why.task", id).fields() + "\n" + node.ask("task.history", id).fields();
    }

    boolean is(String action, String status) {
      List<AnswerFields> tasks = tasks(action);
      return !tasks.isEmpty() && tasks.get(0).text("status").equals(status);
    }

    boolean says(String action, String text) {
      return tasks(action).stream().anyMatch(task -> story(task).contains(text));
    }
  }
}
