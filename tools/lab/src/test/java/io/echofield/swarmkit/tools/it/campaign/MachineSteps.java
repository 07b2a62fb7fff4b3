package io.echofield.swarmkit.tools.it.campaign;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What owners do on their machines, and what happens to those. The base returns immediately. */
final class MachineSteps {
  private MachineSteps() {}

  static boolean changeConsent(SeedTrial trial, Dice dice) {
    List<Machine> vans = trial.fleet.vans().stream().filter(Machine::isOn).toList();
    if (vans.isEmpty()) {
      return false;
    }
    String word = dice.oneIn(4) ? "files" : "scripts";
    Machine van = dice.prefer(vans, one -> one.withdrawn(word).isPresent());
    Optional<Withdrawal> withdrawal = van.withdrawn(word);
    van.disturbed = trial.story.now();
    if (withdrawal.isPresent()) {
      withdrawal.get().until = trial.story.now();
      trial
          .operator
          .type(van, "config accept " + (word.equals("files") ? "files=" + van.files() : word))
          .require();
    } else {
      trial.operator.type(van, "config accept --remove " + word).require();
      boolean isBusy = !trial.story.alive(van).isEmpty();
      van.withdrawals.add(new Withdrawal(word, trial.story.now(), isBusy));
    }
    return true;
  }

  static boolean reload(SeedTrial trial, Dice dice) throws IOException {
    Machine machine = dice.pick(trial.fleet.all(Machine::isOn));
    machine.editConfig();
    trial.operator.type(machine, "agent reload").require();
    return true;
  }

  static boolean switchOff(SeedTrial trial, Dice dice) throws Exception {
    Machine machine = dice.pick(trial.fleet.all(Machine::isOn));
    shutDown(trial, machine);
    if (machine == trial.fleet.base) {
      machine.start();
    }
    return true;
  }

  static void shutDown(SeedTrial trial, Machine machine) throws Exception {
    disturb(trial, machine, "shuts down");
    machine.stop();
    trial.findings.await(FaultKind.LEFT_BEHIND, () -> trial.story.alive(machine));
  }

  /**
   * Restores a van from the backup of its first day. Call when all work has ended: a run that no
   * peer knows of would rightly be repeated.
   */
  static void restore(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.pick(trial.fleet.vans());
    if (!dice.oneIn(3)) {
      trial.operator.type("swarm rotate").require();
      trial.fleet.awaitConnected();
      shutDown(trial, van);
      bringBack(trial, van);
    }
    trial.fleet.awaitConnected();
    shutDown(trial, van);
    trial.story.tell(van.name + " is restored from its first backup");
    van.restore();
    bringBack(trial, van);
    trial.findings.await(
        FaultKind.RESTORED_BUT_OFFLINE,
        () -> trial.fleet.isReachable(van) ? List.of() : List.of(van.name));
    trial.fleet.awaitConnected();
  }

  static boolean cut(SeedTrial trial, Dice dice) {
    Machine van = dice.pick(trial.fleet.vans());
    if (!van.isConnected()) {
      return false;
    }
    disturb(trial, van, "is cut off");
    van.cut();
    return true;
  }

  static boolean kill(SeedTrial trial, Dice dice) throws Exception {
    Machine machine = dice.pick(trial.fleet.all(Machine::isOn));
    kill(trial, machine);
    if (machine == trial.fleet.base) {
      machine.start();
    } else if (dice.oneIn(2)) {
      bringBack(trial, machine);
    }
    return true;
  }

  static void kill(SeedTrial trial, Machine machine) throws Exception {
    disturb(trial, machine, "is killed");
    List<Machine> linked =
        trial.fleet.vans().stream()
            .filter(van -> van.isConnected() && (van == machine || machine == trial.fleet.base))
            .toList();
    linked.forEach(Machine::cut);
    machine.kill();
    trial.findings.await(FaultKind.LEFT_BEHIND, () -> trial.story.alive(machine));
    for (Machine van : linked) {
      van.heal();
    }
  }

  static boolean comeBack(SeedTrial trial, Dice dice) throws Exception {
    if (trial.fleet.isComplete()) {
      return false;
    }
    bringBack(trial, dice.pick(trial.fleet.all(machine -> !machine.isConnected())));
    return true;
  }

  static void bringBack(SeedTrial trial, Machine van) throws Exception {
    if (!van.isConnected()) {
      disturb(trial, van, "is back");
      van.heal();
      if (!van.isOn()) {
        van.start();
      }
    }
  }

  private static void disturb(SeedTrial trial, Machine machine, String what) {
    machine.disturbed = trial.story.now();
    trial.story.tell(machine.name + " " + what);
  }
}
