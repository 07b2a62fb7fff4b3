package io.echofield.swarmkit.tools.it.radio;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.show.JsonText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs simulated Meshtastic radios on one channel, each with a TCP port and a pseudo terminal.
 *
 * <p>{@code radio/meshtastic/radios.py} describes the options and commands, {@code settings.py}
 * beside it the settings. Any thread may call. A command that the simulator refuses throws an
 * {@link AssertionError}.
 */
final class SimulatedRadios implements AutoCloseable {
  static final Path PROGRAM =
      Path.of("src/test/resources/radio/meshtastic/radios.py").toAbsolutePath();

  private static final Duration STOP_MAX = Duration.ofSeconds(10);

  private final Process process;
  private final Path log;
  private final Writer commands;
  private final BufferedReader answers;

  private SimulatedRadios(Process process, Path log) {
    this.process = process;
    this.log = log;
    this.commands = process.outputWriter(StandardCharsets.UTF_8);
    this.answers = process.inputReader(StandardCharsets.UTF_8);
  }

  /**
   * Starts the simulator without radios.
   *
   * @param folder gets each radio's device, and the simulator's log
   * @param flags such as {@code "--speed", "100"}
   */
  static SimulatedRadios start(Path folder, String... flags) throws IOException {
    Path log = Files.createDirectories(folder).resolve("radios.log");
    List<String> command =
        new ArrayList<>(List.of("python3", PROGRAM.toString(), "--folder", folder.toString()));
    command.addAll(List.of(flags));
    return new SimulatedRadios(
        new ProcessBuilder(command).redirectError(log.toFile()).start(), log);
  }

  /** Plugs in a new radio. Returns its {@code port}, {@code device} and {@code node} number. */
  Map<String, Object> add(String radio, Map<String, Object> settings) {
    return tell("add", radio, settings);
  }

  /** Changes settings; most of them restart the radio. */
  Map<String, Object> set(String radio, Map<String, Object> settings) {
    return tell("set", radio, settings);
  }

  /** Returns a radio's settings, its counters and the packets that it heard. */
  Map<String, Object> show(String radio) {
    return tell("show", radio);
  }

  /** Runs a command without arguments: {@code unplug}, {@code plug} or {@code restart}. */
  Map<String, Object> tell(String command, String radio) {
    return tell(command, radio, Map.of());
  }

  Map<String, Object> tell(String command, String radio, Map<String, Object> arguments) {
    Map<String, Object> whole = new HashMap<>(arguments);
    whole.put("do", command);
    whole.put("radio", radio);
    return call(whole);
  }

  /** Runs any command and returns its answer. */
  synchronized Map<String, Object> call(Map<String, Object> command) {
    try {
      String line = exchange(JsonText.of(command));
      Map<String, Object> answer = JSON.std.mapFrom(line);
      if (answer.containsKey("error")) {
        throw new AssertionError("the simulator refuses " + command + ": " + answer.get("error"));
      }
      return answer;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String exchange(String command) throws IOException {
    if (process.isAlive()) {
      commands.write(command + "\n");
      commands.flush();
    }
    String line = answers.readLine();
    if (line == null) {
      throw new AssertionError("the simulator has ended: " + Files.readString(log));
    }
    return line;
  }

  @Override
  public void close() {
    // SIGTERM lets the simulator remove its devices.
    process.destroy();
    try {
      var _ = Waits.awaitExit(process, STOP_MAX);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      process.destroyForcibly();
    }
  }
}
