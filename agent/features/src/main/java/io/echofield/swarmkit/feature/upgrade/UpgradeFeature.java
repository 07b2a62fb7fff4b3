package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.api.task.OrderCommands;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.remedy.Action;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reports on this machine's installation, to the guard of an upgrade and to other members. */
final class UpgradeFeature implements Feature, OrderCommands {
  private final boolean isService;
  private final UpgradeGuard guard = new UpgradeGuard(Path.of("/"));
  private final UpgradeReport report;

  UpgradeFeature(FeatureContext node, UpgradeHost host) {
    this.isService = node.isLive() && ThisUser.name().equals(ThisUser.OF_SERVICE);
    this.report = new UpgradeReport(node, host, guard);
  }

  @Override
  public void start() {
    if (isService) {
      report.start();
    }
  }

  @Override
  public Optional<String> example(Action action) {
    // The order alone would find no package on the machine.
    return UpgradeTexts.isOrdersHelp(action.help())
        ? Optional.of("echofield upgrade FILE.signed")
        : Optional.empty();
  }

  @Override
  public List<Reason> problems() {
    return isService ? guard.problem().stream().toList() : List.of();
  }

  @Override
  public void stop() {
    report.stop();
  }
}
