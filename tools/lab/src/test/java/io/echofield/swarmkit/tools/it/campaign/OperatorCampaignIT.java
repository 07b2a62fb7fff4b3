package io.echofield.swarmkit.tools.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator's work on whole agents, drawn at random. See tools/TESTING.md. */
@Needs.Time
@Gate
@Campaign
class OperatorCampaignIT {
  private static final List<Long> SEEDS = Sizes.seeds("operator.seeds", 1, 100).boxed().toList();
  private static final int STEPS = Sizes.of("operator.steps", SEEDS.size() == 1 ? 12 : 24, 24);
  private static final int VANS = Sizes.of("operator.vans", 2, 2);
  private static final int PARALLEL = Sizes.of("operator.parallel", 6, 4);
  private static final Path STORIES = Path.of("target/operator-campaign").toAbsolutePath();

  private record Outcome(Set<FaultKind> faults, String report) {}

  @TempDir Path folder;

  @Test
  void theOperatorIsToldWhatHappened() throws Exception {
    TrialFiles.permit(folder, "rwxr-xr-x"); // under root, nobody runs the shared scripts

    Patience patience = new Patience(Math.min(SEEDS.size(), PARALLEL) == 1);
    Map<Long, Future<Outcome>> outcomes = new TreeMap<>();
    Map<FaultKind, List<Long>> seedsByFault = new EnumMap<>(FaultKind.class);
    String firstFailure = "";
    ExecutorService pool = Executors.newFixedThreadPool(PARALLEL);
    try {
      SEEDS.forEach(seed -> outcomes.put(seed, pool.submit(() -> run(seed, patience))));
      for (long seed : SEEDS) {
        Outcome outcome = outcomes.get(seed).get();
        firstFailure = seedsByFault.isEmpty() ? outcome.report() : firstFailure;
        for (FaultKind fault : outcome.faults()) {
          seedsByFault.computeIfAbsent(fault, any -> new ArrayList<>()).add(seed);
        }
      }
    } finally {
      pool.shutdownNow();
    }
    assertThat(seedsByFault)
        .withFailMessage(
            "%s%nOf %s seeds, these failed: %s%nAll stories are in %s",
            firstFailure, SEEDS.size(), seedsByFault, STORIES)
        .isEmpty();
  }

  private Outcome run(long seed, Patience patience) throws IOException {
    Path own = TrialFiles.folder(folder.resolve("seed-" + seed));
    SeedTrial trial = new SeedTrial(own, patience);
    try (URLClassLoader plugins = PlacePlugin.loader(own.resolve("plugins"))) {
      Thread.currentThread().setContextClassLoader(plugins);
      trial.run(seed, VANS, STEPS);
    }
    Set<FaultKind> faults = trial.findings.faults();
    String report =
        "seed %s %s%n%sRepeat it: %s%n"
            .formatted(
                seed,
                faults.isEmpty() ? "passed" : "FAILED " + faults,
                trial.story.text(),
                command(seed));
    Files.writeString(Files.createDirectories(STORIES).resolve(seed + ".txt"), report);
    FolderRemoval.remove(own);
    if (seed % 10 == 0) {
      System.gc(); // ends the threads of the HTTP clients that are no longer used
    }
    return new Outcome(faults, report);
  }

  private static String command(long seed) {
    return "tools/check --test OperatorCampaignIT -Dechofield.seed="
        + seed
        + " -Dechofield.operator.steps="
        + STEPS
        + " -Dechofield.operator.vans="
        + VANS;
  }
}
