package io.echofield.swarmkit.tools.it.campaign;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** One seed: a fleet, what the operator has asked of it, and the checks. Not thread-safe. */
final class SeedTrial {
  final Story story;
  final Patience patience;
  final TrialFindings findings;
  final TrialFleet fleet;
  final Operator operator;
  final Scripts scripts;
  final List<Order> orders = new ArrayList<>();
  final List<FileWork> transfers = new ArrayList<>();
  final CommandRuns commands = new CommandRuns();
  final Repairs repairs = new Repairs();
  final WrongClocks clocks = new WrongClocks();
  final CollectedFiles collected = new CollectedFiles();

  private final List<Check> checks =
      List.of(
          commands,
          repairs,
          clocks,
          collected,
          new RunCheck(),
          new RollCheck(),
          new ConsentCheck(),
          new CancelCheck(),
          new AnswerCheck(),
          new ProblemCheck(),
          new PutFileCheck(),
          new LeftoverCheck());

  SeedTrial(Path folder, Patience patience) throws IOException {
    this.patience = patience;
    story = new Story(folder);
    findings = new TrialFindings(story, patience);
    fleet = new TrialFleet(folder, patience);
    operator = new Operator(fleet, story, TrialFiles.folder(folder.resolve("desk")));
    scripts = new Scripts(fleet, story, operator);
  }

  void run(long seed, int vans, int steps) {
    SplittableRandom random = new SplittableRandom(seed);
    try (fleet) {
      fleet.create(vans, scripts);
      for (int step = 0; step < steps; step++) {
        Dice dice = new Dice(random.nextLong());
        Steps.takeOne(this, dice);
        Thread.sleep(dice.pick(List.of(0, 0, 100, 400)));
        look();
      }
      finish();
      Dice last = new Dice(random.nextLong());
      if (last.oneIn(3)) {
        MachineSteps.restore(this, last);
        collected.recordAgain(this, last);
        look();
      }
      if (last.oneIn(2)) {
        SwarmSteps.recover(this, last);
        collected.recordAgain(this, last);
      }
    } catch (Exception | AssertionError e) {
      findings.add(
          FaultKind.CANNOT_CONTINUE, e + " at " + Stream.of(e.getStackTrace()).limit(6).toList());
    }
  }

  List<Work> work() {
    return Stream.<Work>concat(orders.stream(), transfers.stream()).toList();
  }

  private void look() throws Exception {
    for (Check check : checks) {
      check.always(this);
    }
  }

  /** Waits for all that connected machines owe, even while scripts hang. */
  void settle() throws Exception {
    story.tell("the operator waits");
    fleet.awaitConnected();
    for (Check check : checks) {
      check.eventually(this);
    }
  }

  private void finish() throws Exception {
    for (Machine van : fleet.vans()) {
      MachineSteps.bringBack(this, van);
    }
    settle();
    scripts.unschedule();
    scripts.release();
    repairs.release();
    commands.cancelAll(this);
    settle();
    findings.await(FaultKind.STUCK_UNTOLD, () -> ProblemCheck.unfinished(this));
    for (Check check : checks) {
      check.atTheEnd(this);
    }
    look();
  }
}
