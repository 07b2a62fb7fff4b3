package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Formats nodes and links as tables. */
public final class Lists {
  /** Digits of a task ID in a table. With 32 bits, two tasks rarely share them. */
  static final int ID_DIGITS = 8;

  private static final Set<String> GONE = Set.of("offline", "silent");

  private Lists() {}

  /** Lists the nodes, and below them their common version and any names that several share. */
  public static List<String> nodes(AnswerFields answer, Colours colours, Instant now) {
    List<String> versions = versions(answer.docs("nodes"));
    boolean isCommon = versions.size() == 1 && !versions.contains("-");
    return new Lines()
        .all(nodes(answer.docs("nodes"), colours, now))
        .section(isCommon ? List.of("Version of all nodes: " + versions.get(0)) : List.of())
        .section(StatusFormatter.problems(answer, colours, now))
        .fit(colours);
  }

  static List<String> nodes(List<AnswerFields> nodes, Colours colours, Instant now) {
    Table table =
        new Table(
            colours, "NODE", "STATE", ">SCORE", "LEDGER", ">OPEN", ">HEARD", ">SINCE", "VERSION",
            "REASON");
    for (AnswerFields node : nodes) {
      // Another node's report on its tasks may be a minute old.
      boolean far = isGone(node) || node.has("via");
      table.row(
          node.text("node"),
          node.text("state"),
          isGone(node) ? "-" : orDash(node, "score"),
          far ? "-" : orDash(node, "ledger"),
          far ? "-" : orDash(node, "tasks_open"),
          heard(node),
          TimeText.age(node.text("since"), now),
          orDash(node, "version"),
          seen(node, now));
    }
    return versions(nodes).size() > 1
        ? table.dropToFit("SCORE", "SINCE", "OPEN", "LEDGER").lines()
        : table.keepIf(false, "VERSION").lines();
  }

  private static List<String> versions(List<AnswerFields> nodes) {
    return nodes.stream().map(node -> orDash(node, "version")).distinct().toList();
  }

  /** Returns the age of a peer's last report. */
  static String heard(AnswerFields node) {
    return node.flag("self") || !node.has("age_s") ? "-" : TimeText.seconds(node.number("age_s"));
  }

  /** Returns whether the node is silent or offline, so that its values are outdated. */
  public static boolean isGone(AnswerFields node) {
    return GONE.contains(node.text("state"));
  }

  private static String seen(AnswerFields node, Instant now) {
    String reason = reason(node, now);
    String reporter = node.has("via") ? "reported by " + node.text("via") : "";
    return reason + (reason.isEmpty() || reporter.isEmpty() ? reporter : " (" + reporter + ")");
  }

  /** Returns the reason for a state, and whether the machine is expected to be away. */
  static String reason(AnswerFields node, Instant now) {
    String reason =
        node.text("state").equals("ok") && !node.flag("self") ? "" : node.text("reason");
    String presence = NoticeFormatter.presence(node, now);
    return reason + (reason.isEmpty() || presence.isEmpty() ? "" : "; ") + presence;
  }

  /**
   * Lists the links, and below them the reason and next step of each faulty one, and what they
   * moved on the wire.
   */
  public static List<String> links(AnswerFields answer, Colours colours, Instant now) {
    List<AnswerFields> links = answer.docs("links");
    return new Lines()
        .all(links(links, colours, now))
        .section(DataUseLines.table(links, colours))
        .fit(colours);
  }

  static List<String> links(List<AnswerFields> links, Colours colours, Instant now) {
    if (links.isEmpty()) {
      return List.of(
          "no links: name them in the configuration, or start with --sync-path DIR or --link URI");
    }
    Table table =
        new Table(
            colours,
            "LINK",
            "KIND",
            "STATE",
            ">SINCE",
            ">PENDING",
            ">SENT",
            ">RECEIVED",
            ">REFUSED",
            "PEERS",
            "ADDRESS");
    Lines reasons = new Lines();
    for (AnswerFields link : links) {
      table.row(
          link.text("name"),
          orDash(link, "kind") + (link.flag("found") ? ", found" : ""),
          link.text("state"),
          TimeText.age(link.text("since"), now),
          link.flag("resync") ? "resync" : link.number("owed"),
          bytes(link.number("sent_bytes")),
          bytes(link.number("received_bytes")),
          link.number("refused_frames"),
          link.texts("listeners").isEmpty() ? "-" : String.join(" ", link.texts("listeners")),
          link.text("address"));
      boolean odd = !link.text("state").equals("up") || !link.text("reason").isEmpty();
      reasons.addIf(odd, link.fill("{name} is {state}: ") + link.joined("; ", "reason", "next"));
    }
    table.keepIf(links.stream().anyMatch(link -> link.number("refused_frames") > 0), "REFUSED");
    return new Lines().all(table.lines()).section(reasons.list()).list();
  }

  public static List<String> outbox(AnswerFields answer, Colours colours) {
    if (answer.docs("links").isEmpty()) {
      return List.of("no links, so nothing is pending");
    }
    Table table = new Table(colours, "LINK", "STATE", ">PENDING", ">OLDEST");
    for (AnswerFields link : answer.docs("links")) {
      table.row(
          link.text("name"),
          link.flag("up") ? "up" : "down",
          link.flag("resync") ? "resync" : link.number("owed"),
          link.has("oldest_s") ? TimeText.seconds(link.number("oldest_s")) : "-");
    }
    return table.lines();
  }

  static String shortId(String id) {
    return id.substring(0, Math.min(ID_DIGITS, id.length()));
  }

  static String orDash(AnswerFields doc, String field) {
    return doc.text(field).isEmpty() ? "-" : doc.text(field);
  }

  /** Formats a size in whole decimal units: {@code 812 B}, {@code 14 kB}, {@code 3 MB}. */
  static String bytes(long bytes) {
    if (bytes < 10_000) {
      return bytes + " B";
    }
    return bytes < 10_000_000 ? bytes / 1_000 + " kB" : bytes / 1_000_000 + " MB";
  }
}
