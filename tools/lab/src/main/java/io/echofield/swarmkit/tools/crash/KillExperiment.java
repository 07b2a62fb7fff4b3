package io.echofield.swarmkit.tools.crash;

/** Kills a process with SIGKILL while it writes, while it merges, and while it recovers. */
final class KillExperiment implements Experiment {
  /** Kills per folder: more would only make each comparison longer. */
  private static final int KILLS_PER_TRIAL = 10;

  private static final int PARALLEL_TRIALS = 2;

  @Override
  public String name() {
    return "kill";
  }

  @Override
  public int defaultCount() {
    return 40;
  }

  @Override
  public void run(Trials trials) throws InterruptedException {
    QuickJvm jvm = QuickJvm.withClassArchive(trials.scratch());
    trials.runAll(
        KILLS_PER_TRIAL,
        PARALLEL_TRIALS,
        (seed, kills, folder) -> new KillTrial(seed, jvm, folder, trials).run(kills));
  }
}
