package io.echofield.swarmkit.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The baselines that are ready for one task, and those that cannot run here. Not thread-safe. */
final class Baselines {
  static final String YJS = "yjs";
  static final String AUTOMERGE = "automerge";
  static final String LORO = "loro";

  private final Map<String, BaselineProcess> processBySide = new LinkedHashMap<>();
  private final Map<String, String> missingReasonBySide = new LinkedHashMap<>();

  /**
   * Starts the programs one after the other.
   *
   * @throws IOException if an installed program fails
   */
  static Baselines start(BaselinePrograms programs, List<String> sides, String task, Path... files)
      throws IOException, InterruptedException {
    Baselines baselines = new Baselines();
    boolean started = false;
    try {
      Path folder = programs.prepare();
      for (String side : sides) {
        baselines.processBySide.put(side, BaselineProcess.start(folder, side, task, files));
      }
      started = true;
    } catch (BaselinePrograms.MissingException e) {
      started = true;
      sides.forEach(side -> baselines.missingReasonBySide.put(side, e.getMessage()));
    } finally {
      if (!started) {
        for (BaselineProcess process : baselines.processBySide.values()) {
          process.close();
        }
      }
    }
    return baselines;
  }

  /** Writes the steps of a workload to a file for the programs. */
  static Path writeWorkload(Path folder, String name, List<TaskLoad.Step> steps)
      throws IOException {
    return Files.write(folder.resolve(name + ".jsonl"), TaskLoad.json(steps));
  }

  /** Returns the available baselines by name. */
  Map<String, BaselineProcess> available() {
    return processBySide;
  }

  /** Returns the reason why each unavailable baseline cannot run. */
  Map<String, String> missing() {
    return missingReasonBySide;
  }

  Map<String, String> versions() {
    Map<String, String> versions = new LinkedHashMap<>();
    processBySide.forEach((side, process) -> versions.put(side, process.version()));
    return versions;
  }

  List<AutoCloseable> helpers() {
    return new ArrayList<>(processBySide.values());
  }

  /** Whether all the named baselines can run. */
  boolean has(String... sides) {
    return List.of(sides).stream().allMatch(processBySide::containsKey);
  }
}
