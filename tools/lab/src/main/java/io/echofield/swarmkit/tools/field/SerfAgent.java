package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.machine.network.FreePort;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a Serf agent on loopback ports. Not thread-safe. */
public final class SerfAgent implements MeasuredProgram {
  private static final String PROGRAM = "serf";
  private static final String QUERY = "update-maps";
  private static final Pattern EVENT =
      Pattern.compile("EventMember(Join|Failed|Leave|Reap): (\\S+) ");

  private final FieldProcess process;
  private final Path log;
  private final String rpcOption;

  private SerfAgent(FieldProcess process, Path log, String rpcOption) {
    this.rpcOption = rpcOption;
    this.process = process;
    this.log = log;
  }

  /** Whether Serf is installed. */
  public static boolean isInstalled() throws InterruptedException {
    return FieldProcess.isInstalled(PROGRAM, "version");
  }

  /**
   * Starts an agent.
   *
   * @param folder the folder for the agent's log
   * @param port the port that the agent binds
   * @param joinPort the port of the agent to join; equal to {@code port} to start a new cluster
   * @param profile Serf's name for a set of intervals and timeouts; its default is {@code lan}
   */
  public static SerfAgent start(Path folder, String name, int port, int joinPort, String profile)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(PROGRAM, "agent", "-node=" + name));
    command.add("-profile=" + profile);
    command.add("-bind=127.0.0.1:" + port);
    String rpcOption = "-rpc-addr=127.0.0.1:" + FreePort.find();
    command.add(rpcOption);
    command.add("-event-handler=query:" + QUERY + "=echo done");
    if (joinPort != port) {
      command.add("-join=127.0.0.1:" + joinPort);
    }
    Path log = folder.resolve("serf-" + name + ".log");
    return new SerfAgent(
        FieldProcess.start("serf " + name, command, folder, log, Map.of()), log, rpcOption);
  }

  /**
   * Returns the members that the agent considers alive, including itself.
   *
   * @throws IOException if the agent has exited
   */
  public Set<String> aliveMembers() throws IOException {
    process.checkRunning();
    Set<String> alive = new TreeSet<>();
    Matcher event = EVENT.matcher(Files.readString(log, StandardCharsets.UTF_8));
    while (event.find()) {
      if (event.group(1).equals("Join")) {
        alive.add(event.group(2));
      } else {
        alive.remove(event.group(2));
      }
    }
    return alive;
  }

  /**
   * The answers to a query.
   *
   * @param seconds the time until the last answer
   */
  public record Answers(int count, double seconds) {}

  /** Makes every member run a script, and waits up to a minute for the given number of answers. */
  public Answers queryAll(int members) throws IOException {
    long start = System.nanoTime();
    Process query =
        new ProcessBuilder(PROGRAM, "query", rpcOption, "-no-ack", "-timeout=60s", QUERY)
            .redirectErrorStream(true)
            .start();
    Answers answers = new Answers(0, 0);
    try (BufferedReader lines = query.inputReader(StandardCharsets.UTF_8)) {
      String line;
      while (answers.count() < members && (line = lines.readLine()) != null) {
        if (line.startsWith("Response from")) {
          answers = new Answers(answers.count() + 1, (System.nanoTime() - start) / 1e9);
        }
      }
    } finally {
      query.destroyForcibly();
    }
    return answers;
  }

  @Override
  public long cpuNanos() throws IOException {
    return process.cpuNanos();
  }

  @Override
  public long residentBytes() throws IOException {
    return process.residentBytes();
  }

  /** Suspends the agent without notifying its peers. */
  public void freeze() throws IOException, InterruptedException {
    process.freeze();
  }

  /** Kills the agent with SIGKILL. */
  public void kill() {
    process.kill();
  }

  @Override
  public void close() {
    process.close();
  }
}
