package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.measure.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/**
 * Moves the files with {@code file put} or {@code file get}, typed on the base. Not thread-safe.
 */
final class CommandCollector implements Collector {
  /** The fields of /proc/self/stat after the program's name that count the ended children. */
  private static final int CHILD_USER_FIELD = 13;

  private static final long TICK_NANOS = 10_000_000;

  private final TutorialSwarm swarm;
  private final AgentPair pair;
  private final FileBatch files;
  private final Path source;
  private final Path remote;
  private final Path target;
  private final boolean puts;
  private final FutureTask<String> command = new FutureTask<>(this::runCommand);

  CommandCollector(TutorialSwarm swarm, Path home, Path source, FileBatch files, boolean puts)
      throws IOException, InterruptedException {
    this.swarm = swarm;
    this.files = files;
    this.source = source;
    this.puts = puts;
    remote =
        Files.createDirectory(swarm.filesFolder(AgentPair.VAN).resolve("" + UUID.randomUUID()));
    target = puts ? remote : Files.createDirectory(home.resolve("fetched"));
    pair = new AgentPair(swarm, 0);
    try {
      // Once a task is done, both agents have finished starting.
      var _ = pair.taskSeconds();
    } catch (IOException | InterruptedException e) {
      close();
      throw e;
    }
  }

  @Override
  public TcpProxy proxy() {
    return pair.proxy();
  }

  @Override
  public Path target() {
    return target;
  }

  @Override
  public boolean deletes() {
    return false;
  }

  @Override
  public void send() {
    new Thread(command, "file-command").start();
  }

  private String runCommand() throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("file", puts ? "put" : "get", "--wait"));
    if (puts) {
      IntStream.range(0, files.count()).forEach(i -> words.add("" + files.file(source, i)));
      words.addAll(List.of("--on", AgentPair.VAN, "--to", files.file(remote, 0).getParent() + "/"));
    } else {
      files.move(source, remote);
      words.addAll(
          List.of(AgentPair.VAN, remote.resolve(files.name()) + "/", "--to", target + "/"));
    }
    return swarm.runCommand(pair.base(), words.toArray(String[]::new));
  }

  @Override
  public void finish() throws IOException, InterruptedException {
    try {
      var _ = command.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    }
  }

  /** The base's time includes its broker and the command. */
  @Override
  public CpuTime sampleCpu() throws IOException, InterruptedException {
    if (command.isDone()) {
      finish();
    }
    return new CpuTime(
        pair.van().cpuNanos(),
        pair.base().cpuNanos() + pair.base().brokerCpuNanos() + endedChildrenNanos());
  }

  /** Returns the CPU time of all commands that this process has waited for. */
  static long endedChildrenNanos() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1);
    return TICK_NANOS
        * (Long.parseLong(fields[CHILD_USER_FIELD]) + Long.parseLong(fields[CHILD_USER_FIELD + 1]));
  }

  @Override
  public List<Measurement> memory(String when) throws IOException {
    return pair.memory(when);
  }

  @Override
  public void close() {
    pair.close();
  }
}
