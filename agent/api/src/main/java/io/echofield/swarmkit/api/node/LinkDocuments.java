package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.task.EntryDocuments;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.PendingEntries;
import io.echofield.swarmkit.link.Airtime;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.RadioState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes one link and its pending entries as JSON documents. Called on the driver thread. */
final class LinkDocuments {
  /** Maximum number of pending entries that are listed individually. */
  private static final int ENTRIES_MAX = 20;

  private final SwarmNode node;
  private final LinkRows rows;
  private final List<Link> links;
  private final EntryDocuments entries;

  LinkDocuments(SwarmNode node, LinkRows rows, List<Link> links) {
    this.node = node;
    this.rows = rows;
    this.links = links;
    this.entries = new EntryDocuments(node, new NodeNames(node));
  }

  /**
   * Answers {@code link.show}: a link with its limits and the frames that it permanently rejected.
   */
  LinkDetails show(Optional<String> name) {
    Link link = link(name);
    return new LinkDetails(
        rows.row(link.name()),
        link.limits().frameBytesMax(),
        link.limits().retained(),
        Optional.of(wasUp(link.status())),
        link.airtime().map(LinkDocuments::airtime),
        link.radio().map(LinkDocuments::radio),
        List.copyOf(link.setAside()));
  }

  /**
   * Returns whether the link was ever up. Until then its limits are the configured ones, not those
   * of the transport.
   */
  static boolean wasUp(LinkStatus status) {
    return status.state() == LinkStatus.State.UP
        || status.sentFrames() + status.receivedFrames() > 0;
  }

  private static LinkDetails.AirtimeUse airtime(Airtime used) {
    return new LinkDetails.AirtimeUse(
        used.bitsPerSecond(),
        roundToTenth(used.budgetPercent()),
        used.lastHourBytes(),
        roundToTenth(used.seconds(used.lastHourBytes())),
        roundToTenth(used.usedPercent()),
        used.allBytes(),
        roundToTenth(used.seconds(used.allBytes())));
  }

  private static LinkDetails.Radio radio(RadioState radio) {
    return new LinkDetails.Radio(
        radio.device(),
        radio.air(),
        radio.channelIndex(),
        Documents.unlessEmpty(radio.removal()),
        roundToTenth(radio.busyPercent()),
        roundToTenth(radio.sentPercent()),
        roundToTenth(radio.allowedPercent()),
        roundToTenth(radio.sharePercent()),
        Math.max(1, Math.round(radio.framesPerHour())),
        radio.skippedBytes(),
        radio.brokenReports());
  }

  private static BigDecimal roundToTenth(double value) {
    return BigDecimal.valueOf(value).setScale(1, RoundingMode.HALF_UP);
  }

  /** Answers {@code outbox.show}: the pending entries of a link, oldest first, and the reason. */
  OutboxDetails outbox(Optional<String> name) {
    Link link = link(name);
    PendingEntries pending = node.pending(link.name(), ENTRIES_MAX);
    return new OutboxDetails(
        link.name().text(),
        pending.count(),
        pending.bytes(),
        pending.complete(),
        pending.count() > 0 ? Optional.of(reason(link, pending)) : Optional.empty(),
        pending.unconfirmedByPeer().entrySet().stream()
            .map(peer -> new OutboxDetails.LaggingPeer(node.nameOf(peer.getKey()), peer.getValue()))
            .toList(),
        pending.oldest().stream().map(this::entry).toList(),
        List.copyOf(link.setAside()));
  }

  private OutboxDetails.Pending entry(StoredEntry stored) {
    return new OutboxDetails.Pending(
        entries.entry(stored),
        stored.entry().canonical().size(),
        stored.entry().key().map(Object::toString));
  }

  private static String reason(Link link, PendingEntries pending) {
    LinkStatus status = link.status();
    if (status.state() != LinkStatus.State.UP) {
      return "the link is down: " + status.reason();
    }
    return pending.unconfirmedByPeer().isEmpty()
        ? "no other node is reachable on this link"
        : "sent, but not confirmed by any node yet";
  }

  /** Returns the named link. The name may be omitted if the node has only one link. */
  private Link link(Optional<String> name) {
    String names =
        links.stream().map(Link::name).map(LinkName::text).collect(Collectors.joining(", "));
    if (links.isEmpty()) {
      throw new IllegalArgumentException("this node has no links");
    }
    if (name.isEmpty() && links.size() > 1) {
      throw new IllegalArgumentException("this node has several links: specify one of " + names);
    }
    return links.stream()
        .filter(link -> name.isEmpty() || link.name().text().equals(name.get()))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "no link is called \"" + name.get() + "\"; there are " + names));
  }
}
