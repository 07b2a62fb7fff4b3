package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.TransferRow.Obstacle;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes transfers and their progress. */
final class TransferList {
  /** Maximum number of tasks listed per kind: open ones first, then the newest. */
  private static final int TASKS_MAX = 250;

  private final FeatureContext node;
  private final TransferParts parts;

  TransferList(FeatureContext node, TransferParts parts) {
    this.node = node;
    this.parts = parts;
  }

  /** Returns the transfers, the newest first. */
  List<TransferRow> all() {
    NodeClient client = node.client();
    List<TransferRow> rows = new ArrayList<>();
    for (TransferKind kind : TransferKind.values()) {
      TaskFilter filter = TaskFilter.of(kind.action());
      client.forEachSlice(
          client.queryTaskList(
              core -> core.ledger().index().page(filter, Optional.empty(), TASKS_MAX)),
          (core, slice) ->
              slice.stream()
                  .flatMap(place -> core.ledger().task(place.task()).flatMap(Transfer::of).stream())
                  .filter(transfer -> transfer.task().accepted())
                  .forEach(transfer -> rows.add(row(transfer, core))));
    }
    rows.sort(Comparator.comparing(TransferRow::created).reversed());
    return rows;
  }

  /** Returns a transfer's row. Call on the driver thread. */
  TransferRow row(Transfer transfer, SwarmNode core) {
    return row(transfer, core, 1);
  }

  /** Describes a transfer, with its percentage rounded down to a multiple of {@code step}. */
  private TransferRow row(Transfer transfer, SwarmNode core, int step) {
    TaskView task = transfer.task();
    boolean expired = !task.isSettled() && core.isExpired(task, System.currentTimeMillis());
    boolean open = !task.isSettled() && !expired;
    Optional<ProgressBoard.Progress> progress =
        parts.board().of(transfer.key()).filter(known -> open && known.size() > 0);
    Optional<Long> size =
        transfer.kind() == TransferKind.PUT
            ? Optional.of(transfer.numberParameter(Transfer.SIZE, 0, Long.MAX_VALUE))
            : progress.map(ProgressBoard.Progress::size);
    ReportedStatus status = expired ? ReportedStatus.EXPIRED : ReportedStatus.of(task.status());
    Optional<Long> bytes = progress.map(ProgressBoard.Progress::bytes);
    Optional<Long> secondsLeft = progress.flatMap(ProgressBoard.Progress::secondsLeft);
    Optional<Obstacle> waits = open ? waitReason(transfer, core) : Optional.empty();
    String percent =
        bytes.isPresent() && size.orElse(0L) > 0
            ? 100 * bytes.get() / size.get() / step * step + " %"
            : "";
    String text = statusText(status, waits, percent, step == 1 ? secondsLeft : Optional.empty());
    boolean replaced = task.result().filter(TransferTexts::isReplaced).isPresent();
    return new TransferRow(
        task.id().toString(),
        transfer.kind().action().text(),
        transfer.subject(),
        transfer.file().map(Bytes::hex),
        core.nameOf(transfer.target()),
        core.nameOf(task.creator()),
        Documents.time(task.create().hlc().wallMillis()),
        status,
        Documents.unlessEmpty(task.reason()),
        size,
        bytes,
        secondsLeft,
        waits,
        replaced ? "replaced" : text);
  }

  /** Returns why a transfer cannot make progress. */
  private Optional<Obstacle> waitReason(Transfer transfer, SwarmNode core) {
    Author other =
        transfer.target().equals(core.self()) ? transfer.task().creator() : transfer.target();
    TransferRoute way = TransferCheck.route(other, core, parts.router());
    if (way == TransferRoute.AWAY) {
      return Optional.of(Obstacle.AWAY);
    } else if (way == TransferRoute.NARROW) {
      return Optional.of(Obstacle.NARROW);
    }
    // A receiver on a metered link reports that only once, possibly before this process started.
    boolean unpaid =
        transfer.kind() == TransferKind.PUT
            && !transfer.allowsMetered()
            && transfer.numberParameter(Transfer.SIZE, 0, Long.MAX_VALUE)
                > Transfer.UNCONFIRMED_BYTES_MAX;
    return parts
        .board()
        .of(transfer.key())
        .flatMap(ProgressBoard.Progress::refusal)
        .map(TransferList::obstacle)
        .or(
            () ->
                unpaid && way == TransferRoute.METERED
                    ? Optional.of(Obstacle.METERED)
                    : Optional.empty());
  }

  private static Obstacle obstacle(Refusal refusal) {
    return switch (refusal) {
      case UNREACHABLE -> Obstacle.NARROW;
      case METERED -> Obstacle.METERED;
      case BUDGET -> Obstacle.BUDGET;
      case GONE -> Obstacle.GONE;
    };
  }

  /** Returns the state in a few words. */
  private static String statusText(
      ReportedStatus status, Optional<Obstacle> waits, String percent, Optional<Long> secondsLeft) {
    if (waits.isPresent()) {
      String why =
          switch (waits.get()) {
            case NARROW -> "waits for a broker or HTTP link";
            case METERED -> "waits for a link that is not metered";
            case BUDGET -> "waits for a link with enough data budget";
            case AWAY, GONE, UNKNOWN -> waits.get().name().toLowerCase(Locale.ROOT);
          };
      return percent.isEmpty() ? why : why + " (" + percent + ")";
    } else if (percent.isEmpty()) {
      return status == ReportedStatus.OPEN ? "waiting" : status.word();
    }
    return secondsLeft
        .map(seconds -> percent + " (" + Spans.approximate(1_000 * Math.max(1, seconds)) + " left)")
        .orElse(percent);
  }

  /**
   * Returns the progress of a running transfer in steps of 10 %, because waiting commands print
   * every change.
   */
  Optional<String> progress(TaskView task, SwarmNode core) {
    return parts.runner().openTransfers().stream()
        .filter(one -> one.isRunning() && one.task().id().equals(task.id()))
        .filter(one -> !one.isInput() || delaysCommand(one, core))
        .findFirst()
        .map(transfer -> row(transfer, core, 10).text());
  }

  /**
   * Whether a command is waiting for its input. If not, the command's own state is more
   * informative.
   */
  private boolean delaysCommand(Transfer input, SwarmNode core) {
    return !input.task().isTaken()
        && !input.isExpired(System.currentTimeMillis())
        && waitReason(input, core)
            .map(why -> why != Obstacle.AWAY)
            .orElseGet(
                () ->
                    parts
                        .board()
                        .of(input.key())
                        .flatMap(ProgressBoard.Progress::secondsLeft)
                        .isPresent());
  }
}
