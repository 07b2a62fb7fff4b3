package io.echofield.swarmkit.tools.it.campaign;

import io.echofield.swarmkit.machine.network.FreePort;
import java.util.Map;

/** What an operator does with shared addresses. */
final class AddressSteps {
  private AddressSteps() {}

  /** Mistypes the address on which a van depends. The correction must still reach that van. */
  static boolean mistype(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.pick(trial.fleet.vans());
    if (!van.isConnected()) {
      return false;
    }
    try (TlsProxy second = new TlsProxy(trial.operator.desk.resolve("keys"), trial.fleet.port())) {
      share(trial, van, second.url());
      MachineSteps.shutDown(trial, van);
      trial.story.tell(van.name + " starts where only the shared address works");
      van.cut();
      van.start();
      share(trial, van, second.url(FreePort.find()) + (dice.oneIn(2) ? " --replace" : ""));
      if (dice.oneIn(3)) {
        MachineSteps.shutDown(trial, van);
        van.start();
      }
      share(trial, van, second.url());
      MachineSteps.shutDown(trial, van);
      trial.operator.type("link share --stop").require();
    }
    MachineSteps.bringBack(trial, van);
    return true;
  }

  private static void share(SeedTrial trial, Machine van, String arguments) throws Exception {
    trial.operator.type("link share " + arguments).require();
    trial.findings.await(
        FaultKind.STRANDED,
        () ->
            trial.fleet.base.ask("link.shared", Map.of()).docs("waiting_for").stream()
                .filter(member -> member.text("node").equals(van.name))
                .toList());
  }
}
