package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes transfers and their progress. */
record TransferList(FeatureContext node, TransferParts parts) {
  /** Of each kind, the open ones and then the newest. */
  private static final int TASKS_MAX = 250;

  /** Answers {@code file.list}. */
  Row all() {
    NodeClient client = node.client();
    List<Row> rows = new ArrayList<>();
    for (TransferKind kind : TransferKind.values()) {
      TaskFilter filter = TaskFilter.of(kind.action());
      client.inSlices(
          client.askList(core -> core.ledger().index().page(filter, Optional.empty(), TASKS_MAX)),
          (core, slice) ->
              slice.stream()
                  .flatMap(place -> core.ledger().task(place.task()).flatMap(Transfer::of).stream())
                  .filter(transfer -> transfer.task().counts())
                  .forEach(transfer -> rows.add(row(transfer, core))));
    }
    rows.sort(Comparator.comparing((Row row) -> row.get("created").toString()).reversed());
    return Documents.of("file.list").with("transfers", rows);
  }

  /** The node's thread. */
  Row row(Transfer transfer, SwarmNode core) {
    TaskView task = transfer.task();
    boolean expired = !task.settled() && core.isExpired(task, System.currentTimeMillis());
    boolean open = !task.settled() && !expired;
    Optional<ProgressBoard.Progress> progress =
        parts.board().of(transfer.key()).filter(known -> open && known.size() > 0);
    Optional<Long> size =
        transfer.kind() == TransferKind.PUT
            ? Optional.of(transfer.number(Transfer.SIZE, 0, Long.MAX_VALUE))
            : progress.map(ProgressBoard.Progress::size);
    Row row =
        new Row()
            .with("id", task.id().toString())
            .with("action", transfer.kind().action().text())
            .with("subject", transfer.subject())
            .with("file", transfer.file().map(Bytes::hex))
            .with("node", core.nameOf(transfer.target()))
            .with("creator", core.nameOf(task.creator()))
            .with("created", Documents.time(task.create().hlc().wallMillis()))
            .with("status", expired ? "expired" : task.status().word())
            .withNonEmpty("reason", task.reason())
            .with("size", size)
            .with("bytes", progress.map(ProgressBoard.Progress::bytes))
            .with("seconds_left", progress.flatMap(ProgressBoard.Progress::secondsLeft))
            .with("waits", open ? waits(transfer, core) : Optional.empty());
    boolean replaced = task.result().orElse("").startsWith(Download.REPLACED);
    return row.with("text", replaced ? "replaced" : text(row, 1));
  }

  /** Returns {@code away}, {@code narrow}, {@code metered} or {@code budget}, if it cannot move. */
  private Optional<String> waits(Transfer transfer, SwarmNode core) {
    Author other =
        transfer.target().equals(core.self()) ? transfer.task().creator() : transfer.target();
    String nextHop = TransferCheck.nextHop(other, core, parts.router());
    if (nextHop.equals("away") || nextHop.equals("narrow")) {
      return Optional.of(nextHop);
    }
    // A metered reader says so only once, and this process may be newer than that.
    boolean unpaid =
        transfer.kind() == TransferKind.PUT
            && !transfer.isPaid()
            && transfer.number(Transfer.SIZE, 0, Long.MAX_VALUE) > Transfer.UNASKED_BYTES_MAX;
    return parts
        .board()
        .of(transfer.key())
        .flatMap(ProgressBoard.Progress::refusal)
        .map(why -> why == Refusal.UNREACHABLE ? "narrow" : why.name().toLowerCase(Locale.ROOT))
        .or(() -> Optional.of(nextHop).filter(word -> unpaid && word.equals("metered")));
  }

  /** Returns the state in a few words. {@code step}: to which the percentage is rounded down. */
  private static String text(Row row, int step) {
    String percent =
        row.get("bytes") instanceof Long bytes && row.get("size") instanceof Long size && size > 0
            ? 100 * bytes / size / step * step + " %"
            : "";
    if (row.get("waits") instanceof String waits) {
      String why =
          switch (waits) {
            case "narrow" -> "waits for a broker or HTTP link";
            case "metered" -> "waits for a link that is not metered";
            case "budget" -> "waits, because a link's budget is too small";
            default -> waits;
          };
      return percent.isEmpty() ? why : why + " (" + percent + ")";
    } else if (percent.isEmpty()) {
      return row.get("status").equals("open") ? "waiting" : row.get("status").toString();
    }
    return row.get("seconds_left") instanceof Long seconds && step == 1
        ? percent + " (" + Spans.about(1_000 * Math.max(1, seconds)) + " left)"
        : percent;
  }

  /**
   * Returns the progress of a running transfer. In steps, because commands that wait print each new
   * text.
   */
  Optional<String> progress(TaskView task, SwarmNode core) {
    return parts.runner().open().stream()
        .filter(one -> one.runs() && one.task().id().equals(task.id()))
        .filter(one -> !one.isInput() || delaysCommand(one, core))
        .findFirst()
        .map(transfer -> text(row(transfer, core), 10));
  }

  /** Otherwise the state of the command says more than that of its input. */
  private boolean delaysCommand(Transfer input, SwarmNode core) {
    return !input.task().isTaken()
        && !input.isExpired(System.currentTimeMillis())
        && waits(input, core)
            .map(why -> !why.equals("away"))
            .orElseGet(
                () ->
                    parts
                        .board()
                        .of(input.key())
                        .flatMap(ProgressBoard.Progress::secondsLeft)
                        .isPresent());
  }
}
