package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeList;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.OutboxList;
import io.echofield.swarmkit.core.text.Texts;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats nodes and links as tables. */
public final class Lists {
  /** Digits of a task ID in a table. With 32 bits, two tasks rarely share them. */
  static final int ID_DIGITS = 8;

  private Lists() {}

  /** Lists the nodes, followed by their common version and any duplicate names. */
  public static List<String> nodes(AnswerFields answer, Colours colours, Instant now) {
    NodeList list = answer.as(NodeList.class);
    List<String> versions = versions(list.nodes());
    boolean isCommon = versions.size() == 1 && !versions.contains("-");
    return new Lines()
        .addAll(nodes(list.nodes(), colours, now))
        .addSection(isCommon ? List.of("Version of all nodes: " + versions.getFirst()) : List.of())
        .addSection(StatusFormatter.problems(list.problems().orElse(List.of()), colours, now))
        .fit(colours);
  }

  static List<String> nodes(List<NodeRow> nodes, Colours colours, Instant now) {
    Table table = nodeTable(nodes, colours, now);
    return versions(nodes).size() > 1
        ? table.dropToFit("SCORE", "SINCE", "OPEN", "LEDGER").lines()
        : table.keepIf(false, "VERSION").lines();
  }

  /** Lists the nodes without scores and hashes. A version ends with a hash, too. */
  static List<String> nodesInBrief(List<NodeRow> nodes, Colours colours, Instant now) {
    return nodeTable(nodes, colours, now).keepIf(false, "SCORE", "LEDGER", "VERSION").lines();
  }

  private static Table nodeTable(List<NodeRow> nodes, Colours colours, Instant now) {
    Table table =
        new Table(
            colours, "NODE", "STATE", ">SCORE", "LEDGER", ">OPEN", ">HEARD", ">SINCE", "VERSION",
            "REASON");
    for (NodeRow node : nodes) {
      // Another node's report on its tasks may be a minute old.
      boolean isStale = node.isGone() || node.via().isPresent();
      table.row(
          node.node(),
          node.state(),
          node.isGone() && node.reported().visitState().isEmpty()
              ? "-"
              : orDash(node.reported().score()),
          isStale ? "-" : orDash(node.reported().ledger()),
          isStale ? "-" : orDash(node.reported().tasksOpen()),
          lastContactAge(node),
          TimeText.age(node.since().orElse(""), now),
          orDash(node.version()),
          reasonWithReporter(node, now));
    }
    return table;
  }

  /** Lists the nodes with those readings that at least one of them has. */
  public static List<String> readings(AnswerFields answer, Colours colours, Instant now) {
    List<NodeRow> nodes = answer.as(NodeList.class).nodes();
    List<ReadingColumn> columns =
        ReadingColumn.of(nodes).stream()
            .filter(column -> nodes.stream().anyMatch(node -> column.valueFor(node).isPresent()))
            .toList();
    Stream<String> headings =
        Stream.concat(
            Stream.of("~NODE", "STATE", ">MEASURED"),
            columns.stream().map(column -> ">" + column.name().toUpperCase(Locale.ROOT)));
    Table table = new Table(colours, headings.toArray(String[]::new));
    for (NodeRow node : nodes) {
      Stream<String> values = columns.stream().map(column -> column.text(node));
      String age = node.reported().reportAgeS().map(TimeText::seconds).orElse("-");
      table.row(Stream.concat(Stream.of(node.node(), node.state(), age), values).toArray());
    }
    return table.lines();
  }

  private static List<String> versions(List<NodeRow> nodes) {
    return nodes.stream().map(node -> orDash(node.version())).distinct().toList();
  }

  /** Returns the age of a peer's last message. */
  static String lastContactAge(NodeRow node) {
    return node.self() ? "-" : node.ageS().map(TimeText::seconds).orElse("-");
  }

  private static String reasonWithReporter(NodeRow node, Instant now) {
    String reason = reason(node, now);
    // The member that passed on an old report may never have met its machine.
    String words = node.isGone() ? "last report relayed by " : "reported by ";
    String reporter = node.via().map(words::concat).orElse("");
    return reason + (reason.isEmpty() || reporter.isEmpty() ? reporter : " (" + reporter + ")");
  }

  /** Returns the reason for a state, and whether the machine is expected to be away. */
  static String reason(NodeRow node, Instant now) {
    String reason = node.state().equals("ok") && !node.self() ? "" : node.reason();
    return Lines.joinNonEmpty(
        "; ",
        reason + healthAtVisit(node.reported()),
        AlertFormatter.presence(node.absence(), now));
  }

  private static String healthAtVisit(NodeRow.Reported report) {
    String unwell =
        report.measured().map(all -> String.join(", ", all.unwell().keySet())).orElse("");
    return report
        .visitState()
        .map(state -> state.equals("ok") ? "well" : state + Texts.afterColon(unwell))
        .map(", when it was "::concat)
        .orElse("");
  }

  /**
   * Lists the links, followed by the reason and next step for each link with a problem, and by data
   * usage.
   */
  public static List<String> links(AnswerFields answer, Colours colours, Instant now) {
    List<LinkRow> links = answer.as(LinkList.class).links();
    return new Lines()
        .addAll(links(links, colours, now))
        .addSection(NeighbourLines.of(answer))
        .addSection(DataUseLines.table(links, colours))
        .fit(colours);
  }

  static List<String> links(List<LinkRow> links, Colours colours, Instant now) {
    if (links.isEmpty()) {
      return List.of(
          "no links: add them to the configuration, or start with --sync-path DIR or --link URI");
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
    for (LinkRow link : links) {
      LinkRow.Activity activity = link.activity();
      table.row(
          link.name(),
          orDash(link.kind()) + (activity.found().orElse(false) ? ", found" : ""),
          link.state(),
          TimeText.age(activity.since(), now),
          link.resync() ? "resync" : link.owed(),
          Texts.size(activity.sentBytes()),
          Texts.size(activity.receivedBytes()),
          activity.refusedFrames(),
          link.listeners().isEmpty() ? "-" : String.join(" ", link.listeners()),
          link.address().orElse(""));
      boolean hasProblem = !link.isUp() || !link.reason().isEmpty();
      reasons.addIf(
          hasProblem,
          link.name()
              + " is "
              + link.state()
              + ": "
              + Lines.joinNonEmpty("; ", link.reason(), link.next()));
    }
    table.keepIf(links.stream().anyMatch(link -> link.activity().refusedFrames() > 0), "REFUSED");
    return new Lines().addAll(table.lines()).addSection(reasons.toList()).toList();
  }

  public static List<String> outbox(AnswerFields answer, Colours colours) {
    Table table = new Table(colours, "LINK", "STATE", ">PENDING", ">OLDEST");
    for (OutboxList.Outbox link : answer.as(OutboxList.class).links()) {
      table.row(
          link.name(),
          link.up() ? "up" : "down",
          link.resync() ? "resync" : link.owed(),
          link.oldestS().map(TimeText::seconds).orElse("-"));
    }
    return table.linesOr("no links, so nothing is pending");
  }

  public static String shortId(String id) {
    return id.substring(0, Math.min(ID_DIGITS, id.length()));
  }

  static String orDash(Optional<?> value) {
    return value.map(Object::toString).filter(text -> !text.isEmpty()).orElse("-");
  }
}
