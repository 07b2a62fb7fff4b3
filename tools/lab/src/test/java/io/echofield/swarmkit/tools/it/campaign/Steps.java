package io.echofield.swarmkit.tools.it.campaign;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** All that a campaign can draw, each with its weight. */
final class Steps {
  /** Something that a person does, or that happens to a machine. */
  interface Step {
    /**
     * Returns false if it does not apply now. It should choose by the model and the dice, not by
     * answers, so that a seed draws the same steps again.
     */
    boolean take(SeedTrial trial, Dice dice) throws Exception;
  }

  private static final List<Step> LOTS =
      Stream.of(
              weighted(10, JobSteps::order),
              weighted(5, JobSteps::roll),
              weighted(5, (trial, dice) -> trial.commands.run(trial, dice)),
              weighted(4, JobSteps::changeScript),
              weighted(6, JobSteps::cancel),
              weighted(5, JobSteps::retry),
              weighted(2, JobSteps::schedule),
              weighted(4, JobSteps::release),
              weighted(5, FileSteps::put),
              weighted(2, FileSteps::get),
              weighted(1, FileSteps::putThenOrder),
              weighted(8, (trial, dice) -> trial.collected.recordFiles(trial, dice)),
              weighted(4, MachineSteps::changeConsent),
              weighted(2, MachineSteps::reload),
              weighted(2, MachineSteps::switchOff),
              weighted(2, MachineSteps::cut),
              weighted(2, MachineSteps::kill),
              weighted(8, MachineSteps::comeBack),
              weighted(2, (trial, dice) -> trial.repairs.breakPump(trial, dice)),
              weighted(2, (trial, dice) -> trial.clocks.startWithWrongClock(trial, dice)),
              weighted(1, AddressSteps::mistype),
              weighted(1, SwarmSteps::replace),
              weighted(2, SwarmSteps::forget),
              weighted(1, SwarmSteps::encrypt),
              weighted(2, SwarmSteps::orderAsSecondOperator),
              weighted(3, SwarmSteps::settle))
          .flatMap(List::stream)
          .toList();

  private Steps() {}

  private static List<Step> weighted(int weight, Step step) {
    return Collections.nCopies(weight, step);
  }

  static void takeOne(SeedTrial trial, Dice dice) throws Exception {
    boolean taken = false;
    while (!taken) {
      taken = dice.pick(LOTS).take(trial, dice);
    }
  }
}
