package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.link.DataUse;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.RoundTrip;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** All links of a node, as rows of JSON documents. Called on the driver thread. */
final class LinkRows {
  private final SwarmNode node;
  private final AgentInfo info;
  private final List<LinkStatus> statuses;
  private final long nowMillis;

  LinkRows(NodeSnapshot snapshot) {
    this.node = snapshot.node();
    this.info = snapshot.info();
    this.statuses = snapshot.links();
    this.nowMillis = snapshot.nowMillis();
  }

  /** Answers {@code outbox.list}: how many entries are pending on each link. */
  OutboxList outboxes() {
    return new OutboxList(links().stream().map(this::outbox).toList());
  }

  private OutboxList.Outbox outbox(LinkView view) {
    // Prefer the link's own status: the core reports a link as up only once frames arrive, but a
    // mounted USB drive is up before that.
    boolean up = status(view).map(s -> s.state() == LinkStatus.State.UP).orElse(view.up());
    Optional<Long> oldest =
        view.pending() == 0
            ? Optional.empty()
            : node.ledger().reader().arrivals(view.cursor(), 1).stream()
                .findFirst()
                .flatMap(first -> Documents.age(first.entry().hlc().wallMillis(), nowMillis));
    return new OutboxList.Outbox(
        view.name().text(),
        up,
        view.pending(),
        view.pending(),
        view.cursor(),
        view.resync(),
        oldest,
        !info.live() || node.countedLinks().contains(view.name()));
  }

  /** Returns the largest number of pending entries on any link in {@link #rows}. */
  long pending() {
    return info.live()
        ? node.pendingEntries()
        : links().stream().mapToLong(LinkView::pending).max().orElse(0);
  }

  List<LinkRow> rows() {
    return links().stream().map(this::row).toList();
  }

  /** Like {@link #rows}, with the removed links on which entries are still pending. */
  List<LinkRow> rowsWithRemoved() {
    return node.links().stream()
        .filter(view -> isConfigured(view) || view.pending() > 0)
        .map(this::row)
        .toList();
  }

  /** Returns the row of one link, even if the core has not used it yet. */
  LinkRow row(LinkName link) {
    LinkView unused = new LinkView(link, false, 0, 0, false, List.of());
    return row(
        links().stream().filter(view -> view.name().equals(link)).findFirst().orElse(unused));
  }

  /**
   * Returns the links, except those removed from a running node. If no agent is running, returns
   * all, because the store does not show which are still configured.
   */
  private List<LinkView> links() {
    return node.links().stream().filter(this::isConfigured).toList();
  }

  private boolean isConfigured(LinkView view) {
    return !info.live() || status(view).isPresent() || node.isConfigured(view.name());
  }

  private Optional<LinkStatus> status(LinkView view) {
    return statuses.stream().filter(s -> s.name().equals(view.name())).findFirst();
  }

  private LinkRow row(LinkView view) {
    Optional<LinkStatus> status = status(view);
    boolean starts = info.live() && isConfigured(view);
    return new LinkRow(
        view.name().text(),
        status.map(LinkStatus::kind),
        status.map(LinkStatus::address),
        status.map(s -> s.state().name().toLowerCase(Locale.ROOT)).orElse(LinkRow.DOWN),
        status.map(LinkStatus::reason).orElse(starts ? "not started yet" : LinkRow.NO_AGENT),
        status.map(LinkStatus::next).orElse(starts ? "" : LinkRow.START_COMMAND),
        status.map(LinkRows::activity),
        view.pending(),
        view.pending(),
        view.resync(),
        info.dataUse().usageOf(view.name()).map(LinkRows::traffic),
        view.peers().stream()
            .filter(this::isReachable)
            .map(node::nameOf)
            .sorted(NaturalOrder.NAMES)
            .toList());
  }

  /**
   * Returns whether a peer is reachable. That includes a peer whose messages arrive but which has
   * not reported its health yet.
   */
  private boolean isReachable(Author peer) {
    return node.board().view(peer, nowMillis).map(view -> view.state().isReachable()).orElse(true);
  }

  private static LinkRow.Activity activity(LinkStatus status) {
    return new LinkRow.Activity(
        Documents.time(status.sinceWallMillis()),
        status.sentFrames(),
        status.sentBytes(),
        status.receivedFrames(),
        status.receivedBytes(),
        status.refusedFrames(),
        Documents.unlessFalse(status.found()),
        status.roundTrip().map(RoundTrip::millis),
        Documents.unlessFalse(status.isSlow()));
  }

  private static LinkRow.Traffic traffic(DataUse use) {
    Optional<Long> left = use.remainingBytes().stream().boxed().findFirst();
    return new LinkRow.Traffic(
        use.todayBytes(),
        use.monthBytes(),
        use.projectedMonthBytes().stream().boxed().findFirst(),
        use.tariff().isPresent(),
        left.isPresent()
            ? Optional.of(use.tariff().orElseThrow().monthBytesMax())
            : Optional.empty(),
        left,
        left.isPresent() ? Optional.of(use.slowdownFactor()) : Optional.empty());
  }
}
