package io.echofield.swarmkit.tools.field;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A network namespace with its programs, which leads nowhere until it gets a {@link Cable}. Needs
 * root. Not thread-safe.
 */
public final class FieldMachine implements AutoCloseable {
  private static final long START_MILLIS_MAX = 60_000;

  private final String name;
  private final Path folder;
  private final List<FieldProcess> processes = new ArrayList<>();

  /** {@code folder} receives the logs, and is the programs' home. */
  public FieldMachine(String name, Path folder) throws IOException, InterruptedException {
    this.name = name;
    this.folder = folder;
    FieldProcess holder =
        launch(
            List.of(
                "unshare",
                "--net",
                "sh",
                "-c",
                "ip link set lo up && echo up && exec sleep infinity"));
    Wait.until(
        name + " has a network",
        START_MILLIS_MAX,
        () -> {
          holder.checkRunning();
          return holder.log().contains("up");
        });
  }

  private FieldProcess launch(List<String> command) throws IOException, InterruptedException {
    Path log = folder.resolve(name + "-" + processes.size() + ".log");
    FieldProcess process = FieldProcess.start(name, command, folder, log, environment());
    processes.add(process);
    return process;
  }

  private Map<String, String> environment() {
    return Map.of("XDG_RUNTIME_DIR", folder.toString(), "HOME", folder.toString());
  }

  private List<String> inside(List<String> command) {
    List<String> all = new ArrayList<>(List.of("nsenter", "--net", "--target=" + pid()));
    all.addAll(command);
    return all;
  }

  private long pid() {
    return processes.getFirst().pid();
  }

  /** Starts a program, which runs until this machine is closed. */
  public void start(List<String> command) throws IOException, InterruptedException {
    var _ = launch(inside(command));
  }

  /** Runs a command, and returns its output. Throws if it fails. */
  @CanIgnoreReturnValue
  public String run(List<String> command) throws IOException, InterruptedException {
    return FieldProcess.output(FieldProcess.builder(inside(command), folder, environment()));
  }

  /** Returns the CPU time of the started programs and their children. */
  public long cpuNanos() throws IOException {
    long nanos = 0;
    for (FieldProcess process : processes) {
      nanos += process.cpuNanos() + process.cpuNanosOfChildren();
    }
    return nanos;
  }

  /** Returns the RAM of the program that was started last, without its children. */
  public long residentBytes() throws IOException {
    return processes.getLast().residentBytes();
  }

  @Override
  public void close() {
    processes.forEach(FieldProcess::close);
  }

  /** An Ethernet cable, which is unplugged at first. Its ends have the addresses 1 and 2. */
  public record Cable(String name, FieldMachine first, FieldMachine second) {
    /** {@code network} is the first three numbers of the addresses; 0 Mbit/s is no limit. */
    public static Cable lay(
        String name, String network, FieldMachine first, FieldMachine second, int megabits)
        throws IOException, InterruptedException {
      first.run(
          words("ip link add " + name + " type veth peer name " + name + " netns " + second.pid()));
      for (FieldMachine end : List.of(first, second)) {
        String address = network + (end.equals(first) ? ".1" : ".2");
        end.run(words("ip address add " + address + "/24 broadcast + dev " + name));
        if (megabits > 0) {
          end.run(
              words(
                  "tc qdisc add dev "
                      + name
                      + " root tbf rate "
                      + megabits
                      + "mbit burst 128kb latency 50ms"));
        }
      }
      return new Cable(name, first, second);
    }

    private static List<String> words(String command) {
      return List.of(command.split(" ", -1));
    }

    public void setPluggedIn(boolean in) throws IOException, InterruptedException {
      for (FieldMachine end : List.of(first, second)) {
        end.run(List.of("ip", "link", "set", name, in ? "up" : "down"));
      }
    }
  }
}
