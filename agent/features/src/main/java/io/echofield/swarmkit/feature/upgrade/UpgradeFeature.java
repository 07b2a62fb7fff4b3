package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.api.task.OrderCommands;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.driver.AfterCommitHook;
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
   * Delay of the installation record during an upgrade's trial, so that this usually needs only one
   * record.
   */
  private static final long PUBLISH_DELAY_MILLIS = 10_000;

  private final FeatureContext node;
  private final UpgradeHost host;
  private final Sealing.Keys keys;
  private final Installations installations;
  private final boolean isService;
  private final UpgradeGuard guard = new UpgradeGuard(Path.of("/"));
  private final UpgradeReport report;
  private final Worker publisher = new Worker("installation", this::publish);
  private volatile Optional<Installation.Trial> trial = Optional.empty();

  // Confined to the driver thread.
  private Optional<Member> publishedAs = Optional.empty();

  UpgradeFeature(FeatureContext node, UpgradeHost host, Sealing.Keys keys) {
    this.node = node;
    this.keys = keys;
    this.host = host;
    this.installations = new Installations(node);
    this.isService = node.isLive() && ThisUser.name().equals(ThisUser.SERVICE_USER);
    this.report = new UpgradeReport(node, host, guard, this::beginTrial);
  }

  @Override
  public void start() {
    if (isService) {
      report.start();
    }
    if (node.isLive() && node.swarmTitle().isPresent()) {
      long delayMillis = isService && guard.isTrial() ? PUBLISH_DELAY_MILLIS : 0;
      node.driver().addHook(AfterCommitHook.of((core, now) -> followRoster(core, delayMillis)));
    }
  }

  /** A machine that has just joined gets the roster later, and any member may take over. */
  private void followRoster(SwarmNode core, long delayMillis) {
    Optional<Member> self = core.roster().member(core.self());
    if (!self.equals(publishedAs)) {
      publishedAs = self;
      publisher.schedule(delayMillis);
    }
  }

  private void beginTrial(Job.RunAction job) {
    trial = Optional.of(Installations.trial(job.task().key(), job.gen(), job.term()));
    publisher.schedule(0);
  }

  private void publish() {
    if (node.swarmTitle().isPresent()) {
      boolean accepts = isService && !UpgradeOrder.keys(host.orders()).isEmpty();
      installations.publish(accepts ? UpgradeOrder.packages() : List.of(), trial, sealing());
    }
  }

  private Sealing sealing() {
    return keys.authority().isPresent() ? Sealing.OWN_AND_AUTHORITY_KEY : Sealing.OWN_KEY;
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
    var _ = publisher.stop();
  }
}
