package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TransferProgress.Journey;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.data.cargo.CarrierRow;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.answers.TransferRow.Obstacle;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts;
import io.echofield.swarmkit.feature.transfer.storage.Spool;
import io.echofield.swarmkit.feature.transfer.tasks.ProgressBoard;
import io.echofield.swarmkit.feature.transfer.tasks.TransferCargo;
import io.echofield.swarmkit.feature.transfer.tasks.TransferRunner;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes transfers and their progress. */
public final class TransferList {
  /** Maximum number of tasks listed per kind: open ones first, then the newest. */
  private static final int TASKS_MAX = 250;

  private final FeatureContext node;
  private final Spool spool;
  private final ProgressBoard board;
  private final TransferRunner runner;
  private final TransferRouter router;
  private final Carriers carriers;

  public TransferList(
      FeatureContext node,
      Spool spool,
      ProgressBoard board,
      TransferRunner runner,
      TransferRouter router,
      Carriers carriers) {
    this.node = node;
    this.spool = spool;
    this.board = board;
    this.runner = runner;
    this.router = router;
    this.carriers = carriers;
  }

  /** Returns the transfers, the newest first. */
  public List<TransferRow> all() {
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
    Optional<Long> arrived = spool.arrivalMillis(transfer);
    boolean open = !task.isSettled() && !expired && arrived.isEmpty();
    Optional<ProgressBoard.Progress> progress =
        board.of(transfer.key()).filter(known -> open && known.size() > 0);
    Optional<Long> size =
        transfer.kind() == TransferKind.PUT
            ? Optional.of(transfer.numberParameter(Transfer.SIZE, 0, Long.MAX_VALUE))
            : progress.map(ProgressBoard.Progress::size);
    ReportedStatus status = expired ? ReportedStatus.EXPIRED : ReportedStatus.of(task.status());
    Optional<Long> bytes = progress.map(ProgressBoard.Progress::bytes);
    Optional<Long> secondsLeft = progress.flatMap(ProgressBoard.Progress::secondsLeft);
    Optional<Obstacle> waits = open ? waitReason(transfer, core) : Optional.empty();
    Optional<List<CarrierRow>> loaded = open ? carriersOf(transfer, core) : Optional.empty();
    // Beside a carrier, the progress over a link would be read as the share that it has loaded.
    String percent =
        loaded.isEmpty() && bytes.isPresent() && size.orElse(0L) > 0
            ? 100 * bytes.get() / size.get() / step * step + " %"
            : "";

    Optional<String> obstacle =
        loaded
            .map(CarrierRow::places)
            .or(() -> waits.map(why -> obstacleText(why, transfer, core)));
    String text =
        arrived.isPresent()
            ? "arrived"
            : statusText(status, obstacle, percent, step == 1 ? secondsLeft : Optional.empty());
    boolean replaced = task.result().filter(TransferTexts::isReplaced).isPresent();
    return new TransferRow(
        task.id().toString(),
        transfer.kind().action().text(),
        transfer.subject(),
        transfer.file().map(Bytes::hex),
        core.nameOf(transfer.target()),
        core.nameOf(task.creator()),
        Documents.time(task.create().hlc().wallMillis()),
        arrived.isPresent() ? ReportedStatus.DONE : status,
        arrived.isPresent() ? Optional.empty() : Documents.unlessEmpty(task.reason()),
        size,
        bytes,
        secondsLeft,
        waits,
        replaced ? "replaced" : text,
        loaded,
        arrived.map(Documents::time),
        Documents.unlessEmpty(transfer.parameter(Transfer.VERSION)));
  }

  private Optional<List<CarrierRow>> carriersOf(Transfer transfer, SwarmNode core) {
    return transfer.source().equals(core.self())
        ? CarrierRow.of(carriers.carrying(transfer.reader(), TransferCargo.nameOf(transfer)))
        : Optional.empty();
  }

  /** Returns the van that a transfer names; empty if it names none, or that van was removed. */
  private static String namedVan(Transfer transfer, SwarmNode core) {
    String via = transfer.parameter(Transfer.VIA);
    return Carriers.isMember(via, core.roster().members()) ? via : "";
  }

  private static Author otherEnd(Transfer transfer, SwarmNode core) {
    return transfer.target().equals(core.self()) ? transfer.task().creator() : transfer.target();
  }

  /**
   * Returns where the data of an open transfer of this node is, if a carrier has it or no link can
   * serve it.
   */
  public Optional<Journey> journey(Transfer transfer, SwarmNode core) {
    boolean sends = transfer.source().equals(core.self());
    if ((!sends && !transfer.reader().equals(core.self()))
        || (transfer.isInput() && transfer.task().isTaken())
        || core.roster().member(otherEnd(transfer, core)).isEmpty()) {
      return Optional.empty();
    }
    TransferRow row = row(transfer, core);
    boolean hasNoLink = row.isHeldBy(Obstacle.AWAY) || row.isHeldBy(Obstacle.NARROW);
    boolean waitsForVan = row.waits().isPresent() && !namedVan(transfer, core).isEmpty();
    if (!hasNoLink && !waitsForVan && row.carriers().isEmpty()) {
      return Optional.empty();
    }
    CarryAdvice advice =
        CarryAdvice.of(otherEnd(transfer, core), sends ? namedVan(transfer, core) : "", core);
    return Optional.of(
        row.carriers()
            .map(advice::loaded)
            .orElseGet(() -> sends ? advice.notLoaded(transfer.isPutToPath()) : advice.awaited()));
  }

  /** Returns why a transfer cannot make progress. */
  private Optional<Obstacle> waitReason(Transfer transfer, SwarmNode core) {
    Author other = otherEnd(transfer, core);
    TransferRoute way = TransferCheck.route(other, core, router);
    if (way == TransferRoute.AWAY) {
      return Optional.of(Obstacle.AWAY);
    } else if (way == TransferRoute.NARROW
        || (way == TransferRoute.FREE && waitsBesideSlowLine(transfer, other, core))) {
      return Optional.of(Obstacle.NARROW);
    } else if (!transfer.task().isTaken() && hasFullDisk(transfer.target(), core)) {
      return Optional.of(Obstacle.FULL);
    }
    // A receiver on a metered link reports that only once, possibly before this process started.
    boolean unpaid =
        transfer.kind() == TransferKind.PUT
            && !transfer.allowsMetered()
            && transfer.numberParameter(Transfer.SIZE, 0, Long.MAX_VALUE)
                > Transfer.UNCONFIRMED_BYTES_MAX;
    return board
        .of(transfer.key())
        .flatMap(ProgressBoard.Progress::refusal)
        .map(TransferList::obstacle)
        .or(() ->
            unpaid && way == TransferRoute.METERED
                ? Optional.of(Obstacle.METERED)
                : Optional.empty());
  }

  private static boolean hasFullDisk(Author machine, SwarmNode core) {
    return core.board()
        .peer(machine)
        .flatMap(Peer::report)
        .flatMap(report -> report.reading(ReadOnly.Cause.FULL.reading()))
        .isPresent();
  }

  private static boolean waitsBesideSlowLine(Transfer transfer, Author other, SwarmNode core) {
    return transfer.avoidsSlowLines() && core.isSlowToReach(other);
  }

  private static Obstacle obstacle(Refusal refusal) {
    return switch (refusal) {
      case UNREACHABLE -> Obstacle.NARROW;
      case METERED -> Obstacle.METERED;
      case BUDGET -> Obstacle.BUDGET;
      case GONE -> Obstacle.GONE;
    };
  }

  private static String obstacleText(Obstacle obstacle, Transfer transfer, SwarmNode core) {
    Author other = otherEnd(transfer, core);
    // Only the two ends can know whether a carrier has the data.
    boolean mayBeCarried = List.of(transfer.source(), transfer.reader()).contains(core.self());
    String via = namedVan(transfer, core);
    if (mayBeCarried && !via.isEmpty() && obstacle != Obstacle.GONE) {
      return "waits for " + via;
    }
    boolean isStation = core.board().peer(other).map(Peer::hasCarriedReport).orElse(true);
    return switch (obstacle) {
      case AWAY -> mayBeCarried && isStation ? "waits for a link or carrier" : "away";
      case NARROW -> "waits for a broker or HTTP link" + (mayBeCarried ? " or a carrier" : "");
      case METERED -> "waits for a link that is not metered";
      case BUDGET -> "waits for a link with enough data budget";
      case FULL -> "waits for disk space";
      case GONE, UNKNOWN -> obstacle.name().toLowerCase(Locale.ROOT);
    };
  }

  /** Returns the state in a few words. */
  private static String statusText(
      ReportedStatus status,
      Optional<String> obstacle,
      String percent,
      Optional<Long> secondsLeft) {
    if (obstacle.isPresent()) {
      return obstacle.get() + (percent.isEmpty() ? "" : " (" + percent + ")");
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
  public Optional<String> progress(TaskView task, SwarmNode core) {
    return runner.openTransfers().stream()
        .filter(one -> one.isRunning() && one.task().id().equals(task.id()))
        .filter(one -> !one.isInput() || delaysCommand(one, core))
        .findFirst()
        .map(transfer -> row(transfer, core, 10))
        .filter(row -> row.arrived().isEmpty())
        .map(TransferRow::text);
  }

  /**
   * Whether a command is waiting for its input. If not, the command's own state is more
   * informative.
   */
  private boolean delaysCommand(Transfer input, SwarmNode core) {
    return !input.task().isTaken()
        && !core.isExpired(input.task(), System.currentTimeMillis())
        && waitReason(input, core)
            .map(why -> why != Obstacle.AWAY)
            .orElseGet(() ->
                board.of(input.key()).flatMap(ProgressBoard.Progress::secondsLeft).isPresent());
  }
}
