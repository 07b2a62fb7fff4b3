package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.link.DataUse;
import io.echofield.swarmkit.link.LinkStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** All links of a node, as rows of JSON documents. Called on the node's thread. */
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

  /** Answers {@code link.list}. */
  ApiAnswer list() {
    return Documents.of("link.list").with("links", rows()).ok();
  }

  /** Answers {@code outbox.list}: how many entries are pending on each link. */
  ApiAnswer outboxes() {

    List<Object> rows = new ArrayList<>();
    for (LinkView view : links()) {
      Row row = new Row().with("name", view.name().text());
      // The core reports a link as up only once frames arrive on it. A mounted stick is up before.
      row.put("up", status(view).map(s -> s.state() == LinkStatus.State.UP).orElse(view.up()));
      row.put("owed", view.pending());
      row.put("pending", view.pending());
      row.put("cursor", view.cursor());
      row.put("resync", view.resync());
      if (view.pending() > 0) {
        node.ledger().reader().arrivals(view.cursor(), 1).stream()
            .findFirst()
            .map(first -> first.entry().hlc().wallMillis())
            .ifPresent(added -> Documents.putAge(row, "oldest_s", added, nowMillis));
      }
      rows.add(row);
    }
    return Documents.of("outbox.list").with("links", rows).ok();
  }

  /** Returns the most entries that are pending on a link of {@link #rows}. */
  long pending() {
    return info.live()
        ? node.pendingEntries()
        : links().stream().mapToLong(LinkView::pending).max().orElse(0);
  }

  List<Object> rows() {
    return links().stream().<Object>map(this::row).toList();
  }

  /** Like {@link #rows}, with the removed links on which entries are still pending. */
  List<Object> rowsWithRemoved() {
    return node.links().stream()
        .filter(view -> has(view) || view.pending() > 0)
        .<Object>map(this::row)
        .toList();
  }

  /** Returns the row of one link; it has only a name if the node has no such link. */
  Map<String, Object> row(LinkName link) {
    return links().stream()
        .filter(view -> view.name().equals(link))
        .findFirst()
        .map(this::row)
        .orElseGet(() -> Map.of("name", link.text()));
  }

  /**
   * Leaves out links that were removed from a running node. If no agent runs, the store does not
   * show which ones are still configured.
   */
  private List<LinkView> links() {
    return node.links().stream().filter(this::has).toList();
  }

  private boolean has(LinkView view) {
    return !info.live() || status(view).isPresent() || node.isConfigured(view.name());
  }

  private Optional<LinkStatus> status(LinkView view) {
    return statuses.stream().filter(s -> s.name().equals(view.name())).findFirst();
  }

  private Map<String, Object> row(LinkView view) {
    Row row = new Row().with("name", view.name().text());
    status(view).ifPresentOrElse(status -> putStatus(row, status), () -> putDown(row, view));
    row.put("owed", view.pending());
    row.put("pending", view.pending());
    row.put("resync", view.resync());
    info.dataUse().use(view.name()).ifPresent(use -> row.put("traffic", traffic(use)));
    row.put("listeners", view.peers().stream().filter(this::isThere).map(node::nameOf).toList());
    return row;
  }

  /** A peer that has not reported its health yet counts: its messages arrive. */
  private boolean isThere(Author peer) {
    return node.board().view(peer, nowMillis).map(view -> view.state().isThere()).orElse(true);
  }

  private static void putStatus(Map<String, Object> row, LinkStatus status) {
    row.put("kind", status.kind());
    row.put("address", status.address());
    row.put("state", status.state().name().toLowerCase(Locale.ROOT));
    row.put("reason", status.reason());
    row.put("next", status.next());
    row.put("since", Documents.time(status.sinceWallMillis()));
    row.put("sent_frames", status.sentFrames());
    row.put("sent_bytes", status.sentBytes());
    row.put("received_frames", status.receivedFrames());
    row.put("received_bytes", status.receivedBytes());
    row.put("refused_frames", status.refusedFrames());
    if (status.found()) {
      row.put("found", true);
    }
  }

  /** What the link moved on the wire, in bytes. */
  private static Map<String, Object> traffic(DataUse use) {
    Row row = new Row().with("today", use.todayBytes()).with("month", use.monthBytes());
    use.paceMonthBytes().ifPresent(bytes -> row.put("month_at_this_pace", bytes));
    row.put("metered", use.tariff().isPresent());
    use.leftBytes()
        .ifPresent(
            left -> {
              row.put("budget", use.tariff().orElseThrow().monthBytesMax());
              row.put("left", left);
              row.put("slower", use.slower());
            });
    return row;
  }

  private void putDown(Map<String, Object> row, LinkView view) {
    Documents.putStopped(row);
    if (info.live() && has(view)) {
      row.put("reason", "not started yet");
      row.put("next", "");
    }
  }
}
