package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.PeerAbilities;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.transport.Hops;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.GroupHook;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Makes a group of upgrades wait for each machine's packages (G-7) and its new build (G-8). */
final class UpgradeRolls implements GroupHook {
  private static final Duration ROLLBACK_TIME = Duration.ofMinutes(20);

  private final FeatureContext node;
  private final Installations installations;

  UpgradeRolls(FeatureContext node) {
    this.node = node;
    this.installations = new Installations(node);
  }

  @Override
  public boolean handles(ActionName action, Map<String, String> parameters, boolean isRoll) {
    return action.equals(UpgradeConsent.ACTION);
  }

  @Override
  public boolean isInput(TaskView transfer, Author machine) {
    return TransferKind.putsInto(transfer, machine, UpgradeConsent.FOLDER);
  }

  @Override
  public Optional<String> inputName() {
    return Optional.of("package");
  }

  @Override
  public boolean lacksLinkForInput(SwarmNode core, Author machine) {
    return isBehindVan(core, machine) || hasOnlyNarrowRoute(core, machine);
  }

  /**
   * Whether a machine is heard only through a van (N-12). The van may leave it at any moment, so
   * the order must not wait for the packages to arrive.
   */
  static boolean isBehindVan(SwarmNode core, Author machine) {
    return core.board()
        .view(machine, core.now().wallMillis())
        .filter(view -> view.peer().filter(Peer::hasCarriedReport).isPresent())
        .flatMap(PeerView::via)
        .flatMap(core::profile)
        .flatMap(profile -> profile.consent())
        .filter(consent -> consent.accepts().stream().anyMatch(Carriers::isConsent))
        .isPresent();
  }

  private boolean hasOnlyNarrowRoute(SwarmNode core, Author machine) {
    return Hops.firstHop(machine, core, member -> core.hopTo(member, link -> true)).isPresent()
        && Hops.firstHop(machine, core, member -> core.hopTo(member, this::carriesFiles)).isEmpty();
  }

  private boolean carriesFiles(LinkName name) {
    return node.driver().links().stream()
        .anyMatch(link -> link.name().equals(name) && link.packetBytesMax() > 0);
  }

  @Override
  public boolean isForAllMachines() {
    return true;
  }

  @Override
  public Proof proof() {
    return Proof.CHECKED_RESULT;
  }

  /**
   * Compares the running build with the installed one. Where systemd does not run the agent, the
   * script cannot do that.
   */
  @Override
  public Optional<String> objection(SwarmNode core, Author machine, String result) {
    if (hasOwnersScript(core, machine)) {
      return Optional.empty();
    }
    String running = new PeerAbilities(core, machine).version();
    return UpgradeTexts.uncheckedVersion(result)
        .filter(installed -> PackageVersions.isOtherBuild(running, installed))
        .map(installed -> "installed " + installed + ", but runs " + running);
  }

  private static boolean hasOwnersScript(SwarmNode core, Author machine) {
    return core.profile(machine).stream()
        .flatMap(profile -> profile.actions().stream())
        .anyMatch(one ->
            one.name().equals(UpgradeConsent.ACTION) && UpgradeTexts.isOwnersScript(one.help()));
  }

  @Override
  public Optional<Duration> rollbackTime() {
    return Optional.of(ROLLBACK_TIME);
  }

  @Override
  public Describer describer() {
    Predicate<TaskView> onTrial = installations.onTrial();
    return (core, task, stage) -> {
      if (stage != Stage.RUNNING) {
        return Optional.empty();
      }
      return Optional.of(onTrial.test(task) ? "on trial" : "installing");
    };
  }
}
