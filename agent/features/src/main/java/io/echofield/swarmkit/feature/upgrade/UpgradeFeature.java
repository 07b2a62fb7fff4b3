package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.api.task.OrderCommands;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.remedy.Action;
import java.util.Optional;

/** Reports on this machine's installation, to the guard of an upgrade and to other members. */
final class UpgradeFeature implements Feature, OrderCommands {
  private final FeatureContext node;
  private final UpgradeReport report;

  UpgradeFeature(FeatureContext node, UpgradeHost host) {
    this.node = node;
    this.report = new UpgradeReport(node, host);
  }

  @Override
  public void start() {
    if (node.isLive() && ThisUser.name().equals(ThisUser.OF_SERVICE)) {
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
  public void stop() {
    report.stop();
  }
}
