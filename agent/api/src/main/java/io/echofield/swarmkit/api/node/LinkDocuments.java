package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.EntryDocuments;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.PendingEntries;
import io.echofield.swarmkit.link.Airtime;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.RadioState;
import io.echofield.swarmkit.link.SetAside;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes one link and its pending entries as JSON documents. Called on the node's thread. */
final class LinkDocuments {
  /** Pending entries that are listed one by one. */
  private static final int ENTRIES_MAX = 20;

  private final SwarmNode node;
  private final LinkRows rows;
  private final List<Link> links;

  LinkDocuments(SwarmNode node, LinkRows rows, List<Link> links) {
    this.node = node;
    this.rows = rows;
    this.links = links;
  }

  /** Answers {@code link.show}: a link with its limits and the frames that it refused for good. */
  ApiAnswer show(Optional<String> name) {
    Link link = link(name);
    return Documents.of("link.show")
        .with("link", rows.row(link.name()))
        .with("frame_bytes_max", link.limits().frameBytesMax())
        .with("retained", link.limits().retained())
        .with("limits_known", wasUp(link.status()))
        .with("airtime", link.airtime().map(LinkDocuments::airtime))
        .with("radio", link.radio().map(LinkDocuments::radio))
        .with("set_aside", setAside(link))
        .ok();
  }

  /**
   * Returns whether the link was ever up. Until then its limits are the configured ones, not those
   * of the transport.
   */
  static boolean wasUp(LinkStatus status) {
    return status.state() == LinkStatus.State.UP
        || status.sentFrames() + status.receivedFrames() > 0;
  }

  private static Map<String, Object> airtime(Airtime used) {
    return new Row()
        .with("rate_bps", used.bitsPerSecond())
        .with("budget_pct", rounded(used.budgetPercent()))
        .with("hour_bytes", used.lastHourBytes())
        .with("hour_seconds", rounded(used.seconds(used.lastHourBytes())))
        .with("hour_budget_pct", rounded(used.usedPercent()))
        .with("all_bytes", used.allBytes())
        .with("all_seconds", rounded(used.seconds(used.allBytes())));
  }

  private static Map<String, Object> radio(RadioState radio) {
    return new Row()
        .with("device", radio.device())
        .with("air", radio.air())
        .with("channel_index", radio.channelIndex())
        .withSaid("remove_channel", radio.removal())
        .with("busy_pct", rounded(radio.busyPercent()))
        .with("sent_pct", rounded(radio.sentPercent()))
        .with("allowed_pct", rounded(radio.allowedPercent()))
        .with("share_pct", rounded(radio.sharePercent()))
        .with("frames_per_hour", Math.max(1, Math.round(radio.framesPerHour())))
        .with("skipped_bytes", radio.skippedBytes())
        .with("broken_reports", radio.brokenReports());
  }

  private static BigDecimal rounded(double value) {
    return BigDecimal.valueOf(value).setScale(1, RoundingMode.HALF_UP);
  }

  /** Answers {@code outbox.show}: the pending entries of a link, oldest first, and the reason. */
  ApiAnswer outbox(Optional<String> name) {
    Link link = link(name);
    PendingEntries pending = node.pending(link.name(), ENTRIES_MAX);
    List<Row> peers = new ArrayList<>();
    pending
        .lacking()
        .forEach(
            (peer, count) ->
                peers.add(new Row().with("node", node.nameOf(peer)).with("not_shown", count)));
    EntryDocuments documents = new EntryDocuments(node, new NodeNames(node));
    List<Row> entries = new ArrayList<>();
    for (StoredEntry stored : pending.oldest()) {
      Row entry =
          JsonRecords.write(documents.entry(stored))
              .with("bytes", stored.entry().canonical().size());
      entries.add(entry.with("task", stored.entry().key().map(Object::toString)));
    }
    return Documents.of("outbox.show")
        .with("link", link.name().text())
        .with("pending", pending.count())
        .with("bytes", pending.bytes())
        .with("complete", pending.complete())
        .withSaid("reason", pending.count() > 0 ? reason(link, pending) : "")
        .with("peers", peers)
        .with("entries", entries)
        .with("set_aside", setAside(link))
        .ok();
  }

  private static String reason(Link link, PendingEntries pending) {
    LinkStatus status = link.status();
    if (status.state() != LinkStatus.State.UP) {
      return "the link is down: " + status.reason();
    }
    return pending.lacking().isEmpty()
        ? "no other node is reachable on this link"
        : "sent, but not confirmed by any node yet";
  }

  private static List<Object> setAside(Link link) {
    List<Object> rows = new ArrayList<>();
    for (SetAside aside : link.setAside()) {
      rows.add(
          new Row()
              .with("what", aside.what())
              .with("frames", aside.frames())
              .with("bytes", aside.bytes())
              .with("reason", aside.reason())
              .with("next", aside.next()));
    }
    return rows;
  }

  /** Returns the link of this name, or the only link. */
  private Link link(Optional<String> name) {
    String names =
        links.stream().map(Link::name).map(LinkName::text).collect(Collectors.joining(", "));
    if (links.isEmpty()) {
      throw new IllegalArgumentException("this node has no links");
    }
    if (name.isEmpty() && links.size() > 1) {
      throw new IllegalArgumentException("this node has several links: name one of " + names);
    }
    return links.stream()
        .filter(link -> name.isEmpty() || link.name().text().equals(name.get()))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no link is called \"" + name.get() + "\"; there are " + names));
  }
}
