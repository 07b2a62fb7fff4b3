package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A running agent. Thread-safe, except for {@link #close}. */
public final class FieldNode implements MeasuredProgram {
  /** An agent's port serves this many connections at once. */
  private static final int CONNECTIONS = 4;

  private static final Pattern HEAP_TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

  private final String name;
  private final FieldProcess process;
  private final AgentCalls calls;

  FieldNode(String name, FieldProcess process, AgentCalls calls) {
    this.name = name;
    this.process = process;
    this.calls = calls;
  }

  public String name() {
    return name;
  }

  /**
   * Calls the agent.
   *
   * @throws IOException if the agent has exited, does not answer or returns an error
   */
  public AnswerFields call(String command, Map<String, Object> arguments) throws IOException {
    ApiAnswer answer = calls.call(command, arguments);
    if (answer.isError()) {
      process.checkRunning();
      throw new IOException(
          name + " " + command + ": " + new AnswerFields(answer.document()).text("error"));
    }
    return new AnswerFields(answer.document());
  }

  /**
   * Creates tasks for a node over several connections; returns their IDs in the order of the texts.
   *
   * @param texts a parameter of each task
   */
  public List<String> addNotifyTasks(String target, List<String> texts)
      throws IOException, InterruptedException {
    return addNotifyTasks(Map.of("on", target), texts);
  }

  /**
   * Like {@link #addNotifyTasks(String, List)}, but with any selection of target nodes.
   *
   * @param placement the arguments of {@code task.add} that say which node runs a task
   */
  public List<String> addNotifyTasks(Map<String, Object> placement, List<String> texts)
      throws IOException, InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
    try {
      String[] ids = new String[texts.size()];
      List<Callable<Void>> shares = new ArrayList<>();
      for (int share = 0; share < CONNECTIONS; share++) {
        int first = share;
        shares.add(() -> {
          for (int i = first; i < ids.length; i += CONNECTIONS) {
            ids[i] = addNotifyTask(placement, texts.get(i));
          }
          return null;
        });
      }
      for (Future<Void> done : threads.invokeAll(shares)) {
        done.get();
      }
      return List.of(ids);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  private String addNotifyTask(Map<String, Object> placement, String text) throws IOException {
    Map<String, Object> arguments = new HashMap<>(placement);
    arguments.putAll(Map.of("action", "notify", "params", Map.of("text", text)));
    return call("task.add", arguments).text("id");
  }

  /** Returns the number of stored entries and a hash over them. */
  public History history() throws IOException {
    AnswerFields answer = call("ledger.heads", Map.of());
    return new History(answer.text("heads"), answer.number("entries"));
  }

  /**
   * Whether two agents store the same entries; also false if one is too busy to answer.
   *
   * @throws IOException if either agent has exited
   */
  public static boolean haveSameEntries(FieldNode a, FieldNode b) throws IOException {
    ApiAnswer ofA = a.calls.call("ledger.heads", Map.of());
    ApiAnswer ofB = b.calls.call("ledger.heads", Map.of());
    a.process.checkRunning();
    b.process.checkRunning();
    return !ofA.isError() && ofA.document().equals(ofB.document());
  }

  /**
   * The stored entries of an agent.
   *
   * @param heads a hash that is equal on nodes with the same entries and head signatures
   */
  public record History(String heads, long entries) {}

  /** Returns a hash over all tasks, and their number. */
  public Tasks tasks() throws IOException {
    AnswerFields answer = call("ledger.hash", Map.of());
    return new Tasks(answer.text("ledger"), answer.number("tasks") - recordAuthors().size());
  }

  private List<String> recordAuthors() throws IOException {
    return call("task.list", Map.of("action", InternalTasks.RECORD.text())).docs("tasks").stream()
        .map(row -> row.text("creator"))
        .toList();
  }

  /**
   * Whether two agents store the same entries, and will add none by themselves. Each writes a
   * record of its installation after its first start, which can take seconds on a busy machine.
   */
  public static boolean areSettled(FieldNode a, FieldNode b) throws IOException {
    return haveSameEntries(a, b)
        && a.recordAuthors().containsAll(List.of(a.name, b.name))
        && haveSameEntries(a, b);
  }

  /** A hash over all tasks of a ledger, and their number without the members' own records. */
  public record Tasks(String hash, long count) {}

  /**
   * Returns the tasks on which both agents agree.
   *
   * @throws IOException if their tasks differ
   */
  public static Tasks requireEqualTasks(FieldNode a, FieldNode b) throws IOException {
    Tasks ofA = a.tasks();
    Tasks ofB = b.tasks();
    if (!ofA.equals(ofB)) {
      throw new IOException(
          "the agents have the same entries but different tasks: " + ofA + " and " + ofB);
    }
    return ofA;
  }

  /**
   * Returns how long the call {@code status} takes, also if it ends with "too busy".
   *
   * @throws IOException if the agent has ended
   */
  public double statusSeconds() throws IOException {
    long start = System.nanoTime();
    var _ = calls.call("status", Map.of());
    process.checkRunning();
    return (System.nanoTime() - start) / 1e9;
  }

  /** Whether all of the agent's links are up. */
  public boolean linksUp() throws IOException {
    return call("link.list", Map.of()).docs("links").stream()
        .allMatch(link -> link.text("state").equals("up"));
  }

  /** Whether another node is reachable on a link. */
  public boolean reaches(String other) throws IOException {
    return call("link.list", Map.of()).docs("links").stream()
        .anyMatch(link -> link.texts("listeners").contains(other));
  }

  /** CPU time so far of the driver thread, which handles ledger and messages. */
  public long nodeThreadCpuNanos() throws IOException {
    return process.threadNanos("node-");
  }

  /** CPU time so far of the threads that watch and send collected folders. */
  public long collectThreadsCpuNanos() throws IOException {
    return process.threadNanos("collect-");
  }

  @Override
  public long cpuNanos() throws IOException {
    return process.cpuNanos();
  }

  /**
   * Returns the CPU time so far of the agent's embedded broker, which {@link #cpuNanos} leaves out.
   */
  public long brokerCpuNanos() {
    return process.cpuNanosOfChildren();
  }

  /** CPU time so far of the JVM's running compiler threads. */
  public long compilerNanos() throws IOException {
    return process.threadNanos("C1 Compiler");
  }

  /** Current resident memory in bytes of the agent's embedded broker's process. */
  public long brokerResidentBytes() throws IOException {
    return process.residentBytesOfChildren();
  }

  /** Returns how many file descriptors the agent has open. */
  public int descriptors() throws IOException {
    try (Stream<Path> all = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
      return (int) all.count();
    }
  }

  /** Returns the resident memory of the agent and its embedded broker, in bytes. */
  @Override
  public long residentBytes() throws IOException {
    return process.residentBytes() + process.residentBytesOfChildren();
  }

  /**
   * Returns the bytes in the agent's heap after a full collection; empty without the JDK's jcmd.
   */
  public OptionalLong heapBytes() throws IOException {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    if (!Files.isExecutable(jcmd)) {
      return OptionalLong.empty();
    }
    Process histogram =
        new ProcessBuilder(jcmd.toString(), String.valueOf(pid()), "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    Matcher total =
        HEAP_TOTAL.matcher(
            new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    return total.find() ? OptionalLong.of(Long.parseLong(total.group(1))) : OptionalLong.empty();
  }

  /** Returns the lines that the agent has logged so far. */
  public List<String> log() throws IOException {
    return process.log();
  }

  long pid() {
    return process.pid();
  }

  /** Returns how many bytes its process has written to disks. */
  public long writtenBytes() throws IOException {
    return process.writtenBytes();
  }

  public long brokerWrittenBytes() throws IOException {
    return process.writtenBytesOfChildren();
  }

  /** Kills the agent with SIGKILL, so that it writes nothing more. */
  public void kill() {
    calls.close();
    process.kill();
  }

  @Override
  public void close() {
    calls.close();
    process.close();
  }
}
