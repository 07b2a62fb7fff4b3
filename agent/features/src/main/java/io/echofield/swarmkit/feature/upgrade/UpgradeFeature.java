package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.api.task.OrderCommands;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.wire.records.Installation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reports on this machine's installation, to the guard of an upgrade and to other members. */
final class UpgradeFeature implements Feature, OrderCommands {
  /**
   * Delay between startup and publishing the installation record, so that an upgrade trial usually
   * needs only one record.
   */
  private static final long PUBLISH_DELAY_MILLIS = 10_000;

  private final FeatureContext node;
  private final UpgradeHost host;
  private final Installations installations;
  private final boolean isService;
  private final UpgradeGuard guard = new UpgradeGuard(Path.of("/"));
  private final UpgradeReport report;
  private final Worker publisher = new Worker("installation", this::publish);
  private volatile Optional<Installation.Trial> trial = Optional.empty();

  UpgradeFeature(FeatureContext node, UpgradeHost host) {
    this.node = node;
    this.host = host;
    this.installations = new Installations(node);
    this.isService = node.isLive() && ThisUser.name().equals(ThisUser.SERVICE_USER);
    this.report = new UpgradeReport(node, host, guard, this::beginTrial);
  }

  @Override
  public void start() {
    if (isService) {
      report.start();
      publisher.schedule(PUBLISH_DELAY_MILLIS);
    }
  }

  private void beginTrial(Job.RunAction job) {
    trial = Optional.of(Installations.trial(job.task().key(), job.gen(), job.term()));
    publisher.schedule(0);
  }

  private void publish() {
    if (node.swarmTitle().isPresent()) {
      boolean accepts = !UpgradeOrder.keys(host.orders()).isEmpty();
      installations.publish(accepts ? UpgradeOrder.packages() : List.of(), trial);
    }
  }

  @Override
  public List<RecordType<?>> records() {
    return List.of(Installations.TYPE);
  }

  @Override
  public List<Call> calls() {
    return List.of(
        Call.ofRecord(CallSignature.of(InstallationList.CALL), given -> installations.list()));
  }

  @Override
  public Optional<String> example(Action action) {
    // Suggest the upgrade command, because running the action directly would not send the package
    // to the machine.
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
    publisher.close();
  }
}
