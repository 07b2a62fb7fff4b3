package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.List;

/** Watches the inboxes while the node runs, and answers the calls of the {@code sync} commands. */
final class CarryFeature implements Feature {
  private static final long STOP_GRACE_MILLIS = 3_000;

  private final FeatureContext node;
  private final InboxStore store;
  private final CarryCalls bundleCalls;
  private final Inboxes inboxes;
  private final DriveVisits visits;

  CarryFeature(
      FeatureContext node,
      InboxStore store,
      CarryKeys keys,
      ParcelFeature parcels,
      DriveFailure failure) {
    this.node = node;
    this.store = store;
    this.bundleCalls = new CarryCalls(node, keys);
    this.inboxes = new Inboxes(node, keys, bundleCalls, parcels);
    this.visits =
        new DriveVisits(node, failure, at -> new DriveVisit(node, keys, bundleCalls, inboxes, at));
  }

  @Override
  public void start() {
    if (node.isLive()) {
      store.all().forEach(inboxes::add);
    }
  }

  @Override
  public List<Call> calls() {
    SyncCalls sync = new SyncCalls(node, store, inboxes);
    Argument maker = Argument.text("maker");
    return List.of(
        Call.of(
            CallSignature.of("sync.now").mutatingIdempotently("sync on every link"), sync::syncNow),
        Call.of(
            CallSignature.of("sync.inbox", Argument.text("folder")).mutating("watch the folder"),
            sync::addInbox),
        Call.of(
            CallSignature.of("sync.inboxes", Argument.flag("continued"), Argument.flag("settle")),
            sync::inboxes),
        Call.of(
            CallSignature.of("sync.visit", Argument.text("folder"), Argument.text("id"))
                .mutatingIdempotently("fill the drive"),
            visits::visit),
        bundleCall(
            CallSignature.of(
                "sync.maker",
                Argument.text("swarm"),
                maker,
                Argument.text("file"),
                Argument.text("key_id"))),
        bundleCall(
            CallSignature.of("sync.lacking", Argument.text("node"), Argument.number("after"))),
        bundleCall(
            CallSignature.of(
                    "sync.take",
                    Argument.file("record"),
                    maker,
                    Argument.text("maker_name"),
                    Argument.number("made_s"),
                    Argument.text("link"),
                    Argument.text("key_id"),
                    Argument.flag("roster_only"),
                    Argument.flag("count_only"))
                .mutatingIdempotently("import the entries")));
  }

  @Override
  public List<Reason> problems() {
    return visits.problems();
  }

  private Call bundleCall(CallSignature signature) {
    return Call.withExitCode(
        signature, given -> bundleCalls.call(signature.name(), given.values()));
  }

  /**
   * Writes the last entries to mounted media. The node must still be running, because it computes
   * which entries a drive lacks.
   */
  @Override
  public void stop() {
    visits.stop();
    inboxes.finish(STOP_GRACE_MILLIS);
  }
}
