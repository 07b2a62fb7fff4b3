package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.problem.Presence;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.core.id.OwnLinks;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Explains the state of a machine and why entries are pending, each with the next step. */
public final class WhyFormatter {
  /**
   * The document of {@code why node}. Most fields are those of a {@link NodeRow}.
   *
   * @param heardThere the other nodes that are reachable on the last link of a machine that is gone
   * @param forget the command that removes a machine that is gone
   */
  public record WhyNode(
      String node,
      String state,
      String reason,
      Optional<String> since,
      Optional<Long> ageS,
      Optional<String> link,
      Optional<String> via,
      Optional<String> awayUntil,
      Optional<String> lateSince,
      Optional<Boolean> comesAndGoes,
      Optional<List<String>> heardThere,
      boolean self,
      Optional<List<String>> accepts,
      Optional<List<String>> needs,
      List<ProblemRow> problems,
      Optional<String> forget) {}

  /** The document of {@code why outbox}. */
  public record WhyOutbox(List<PendingLink> links) {}

  /**
   * A link with pending entries. {@code owed} duplicates {@code pending} under its earlier JSON
   * name.
   */
  public record PendingLink(
      String name,
      String state,
      long owed,
      long pending,
      Optional<Long> oldestS,
      String why,
      String next) {}

  private WhyFormatter() {}

  /** Explains why a machine has its state. */
  public static List<String> node(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    WhyNode why = answer.as(WhyNode.class);
    String name = Table.printable(why.node());
    String state = why.state();
    boolean gone = NodeRow.isGone(state);
    List<ProblemRow> problems = why.problems();
    if (state.equals("ok")) {
      lines.add(name + " is well.");
    } else {
      String since = TimeText.since(why.since().orElse(""), now);
      String reason = gone || problems.isEmpty() ? why.reason() : "";
      lines.addFormatted(
          name
              + (since.isEmpty() ? " is " : " has been ")
              + colours.state(state)
              + (since.isEmpty() ? "" : " " + since)
              + (reason.isEmpty() ? "." : ": " + Table.printable(reason) + "."));
      if (reason.isEmpty() && problems.isEmpty()) {
        lines.add("The reason is not known. On that machine, run: echofield why health");
      }
    }
    String presence = AlertFormatter.presence(answer.as(Presence.Absence.class), now);
    // An overdue machine is reported separately, in the problem list below.
    if (!presence.isEmpty() && why.lateSince().isEmpty()) {
      lines.add(name + (presence.startsWith("away") ? " is " : " ") + presence + ".");
    }
    for (ProblemRow problem : problems) {
      // The first sentence said already that this node is not reachable.
      boolean repeats =
          List.of("silent", "gone").contains(problem.code()) && problem.nodes().size() == 1;
      lines.addLabelled(
          "",
          Lines.joinNonEmpty(
              " ",
              repeats ? "" : problem.what(),
              FleetLines.ownWhy(problem),
              problem.known().orElse("")));
      next(problem, name, lines);
      FleetLines.furtherProblems(problem).forEach(lines::add);
    }
    String link = why.link().orElse("");
    String onLink = link.isEmpty() || OwnLinks.isBuiltIn(link) ? "" : " on the link " + link;
    String route = why.via().map(", through "::concat).orElse(onLink);
    if (!why.self()) {
      why.ageS()
          .ifPresent(age ->
              lines.add("Its last report came " + TimeText.seconds(age) + " ago" + route + "."));
    }
    why.accepts()
        .ifPresent(words ->
            lines.add(
                "It accepts from operators: "
                    + (words.isEmpty() ? "nothing" : String.join(" ", words))));
    lines.addAll(SharedFormatter.consentAdvice(name, why.needs().orElse(List.of())));
    // Report whether the node's last link still works for other nodes.
    List<String> others = why.heardThere().orElse(List.of());
    if (gone && why.heardThere().isPresent()) {
      lines.add(
          others.isEmpty()
              ? "No other node is reachable on that link: see echofield link show " + link
              : "Still reachable there: "
                  + MessageCatalog.joinNames(others)
                  + ". So that link works.");
    }
    return lines.addLabelled("If it is gone for good: ", why.forget().orElse("")).fit(colours);
  }

  /** Adds the next step. Omits the command if it is the one that the user just typed. */
  private static void next(ProblemRow problem, String node, Lines lines) {
    boolean recovers = problem.byItself() && problem.known().isEmpty();
    String command = problem.command().orElse("");
    boolean isCurrentCommand = (command + " ").startsWith("echofield why node " + node + " ");
    lines
        .addIf(recovers && !problem.state().equals("suspect"), "  It recovers automatically.")
        .addLabelled("  Next: ", problem.next().orElse(""))
        .addLabelled("  Type: ", isCurrentCommand ? "" : command);
  }

  /** Explains why entries are pending. */
  public static List<String> outbox(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    List<PendingLink> links = answer.as(WhyOutbox.class).links();
    for (PendingLink link : links) {
      String wait = Plural.of(link.owed(), "entry") + (link.owed() == 1 ? " waits" : " wait");
      String oldest =
          link.oldestS().map(age -> ", the oldest for " + TimeText.seconds(age)).orElse("");
      lines
          .add(wait + " for the link " + link.name() + oldest + ".")
          .add("  " + sentence(link.why()))
          .addLabelled("  Next: ", link.next());
    }
    String nothing = "Nothing is pending: other nodes have every entry of this one.";
    return lines.addIf(links.isEmpty(), nothing).fit(colours);
  }

  private static String sentence(String text) {
    if (text.isEmpty()) {
      return "";
    }
    return text.substring(0, 1).toUpperCase(Locale.ROOT)
        + text.substring(1)
        + (text.endsWith(".") ? "" : ".");
  }
}
