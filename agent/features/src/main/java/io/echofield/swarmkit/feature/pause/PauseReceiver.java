package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.FeatureContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Applies the requests of operators to pause or resume this node, each once and the oldest first.
 * They never change a pause that was begun on this machine: somebody may be working on it.
 */
final class PauseReceiver implements AutoCloseable {
  /** Debounce delay for processing new ledger entries. */
  private static final long DEBOUNCE_MILLIS = 500;

  private final FeatureContext node;
  private final PauseCalls calls;
  private final Worker timer = new Worker("pause-requests", this::applyPendingRequests);

  /** The time of the latest applied request, by service. An older request may arrive later. */
  private final Map<Optional<String>, HybridTime> latestTimeByService = new HashMap<>();

  PauseReceiver(FeatureContext node, PauseCalls calls) {
    this.node = node;
    this.calls = calls;
  }

  void start() {
    node.driver().addHook(timer.onEntries(DEBOUNCE_MILLIS, () -> true));
  }

  private void applyPendingRequests() throws IOException {
    NodeClient client = node.client();
    client.repeatUntilDone(core -> core.ledger().index().advanceRecent());
    List<StoredRecord<PauseRequest>> due = new ArrayList<>();
    client.forEachRecord(
        PauseRequest.TYPE.action(),
        (core, task) -> {
          Optional<StoredRecord<PauseRequest>> request =
              PauseRequest.TYPE
                  .read(core, task)
                  .filter(one -> PauseRequest.pendingMachines(core, one).contains(core.self()));
          request.ifPresent(due::add);
          return request.isPresent();
        });
    due.sort(Comparator.comparing(StoredRecord::time));
    for (StoredRecord<PauseRequest> request : due) {
      client.write(
          new Command.AddNote(request.key(), apply(request.value(), request.time()).note()));
    }
  }

  private MemberAnswer apply(PauseRequest request, HybridTime time) throws IOException {
    if (latestTimeByService
            .merge(request.service(), time, BinaryOperator.maxBy(Comparator.naturalOrder()))
            .compareTo(time)
        > 0) {
      return new MemberAnswer(MemberAnswer.State.REFUSED, "a newer request applies");
    }
    try {
      calls.apply(request);
      return new MemberAnswer(MemberAnswer.State.APPLIED, "");
    } catch (CallRefusal e) {
      return new MemberAnswer(MemberAnswer.State.REFUSED, e.getMessage());
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
