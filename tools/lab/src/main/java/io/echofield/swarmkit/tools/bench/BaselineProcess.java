package io.echofield.swarmkit.tools.bench;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a baseline's program through all rounds: the program does its unmeasured setup, then runs
 * its task once per input line. It never outlives this process. Not thread-safe.
 */
final class BaselineProcess implements AutoCloseable {
  /**
   * Gives Node.js a young generation as large as our heap, so that it collects garbage only after
   * the measurement.
   */
  private static final String YOUNG_SPACE_FLAG = "--max-semi-space-size=256";

  private final String name;
  private final Process process;
  private final BufferedReader answers;
  private final Writer requests;
  private final AnswerFields readyAnswer;

  private BaselineProcess(String name, Process process) throws IOException {
    this.name = name;
    this.process = process;
    this.answers = process.inputReader(StandardCharsets.UTF_8);
    this.requests = process.outputWriter(StandardCharsets.UTF_8);
    this.readyAnswer = readAnswer();
  }

  /**
   * Starts the program and waits until it is ready. Its stderr goes to ours.
   *
   * @param folder from {@link BaselinePrograms#prepare}
   * @param files workloads; see {@code workload.mjs}
   * @throws IOException if the program exits before it is ready
   */
  static BaselineProcess start(Path folder, String side, String task, Path... files)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "node",
                YOUNG_SPACE_FLAG,
                folder.resolve(BaselinePrograms.PROGRAM).toString(),
                side,
                task));
    for (Path file : files) {
      command.add(file.toString());
    }
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    boolean started = false;
    try {
      BaselineProcess peer = new BaselineProcess(side, process);
      started = true;
      return peer;
    } finally {
      if (!started) {
        process.destroyForcibly();
      }
    }
  }

  /** The versions of the library and of Node.js. */
  String version() {
    return readyAnswer.text("version") + " (Node.js " + readyAnswer.text("node") + ")";
  }

  /** Runs the baseline's task once and returns its result. */
  AnswerFields run() throws IOException {
    requests.write("run\n");
    requests.flush();
    return readAnswer();
  }

  private AnswerFields readAnswer() throws IOException {
    String line = answers.readLine();
    if (line == null) {
      throw new IOException("the " + name + " baseline exited without answering");
    }
    return new AnswerFields(JSON.std.mapFrom(line));
  }

  @Override
  public void close() throws IOException {
    requests.close();
    process.onExit().join();
  }
}
