package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.id.OwnLinks;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Explains the state of a machine and why entries are pending, each with the next step. */
public final class WhyFormatter {
  private WhyFormatter() {}

  /** Explains why a machine has its state. */
  public static List<String> node(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    String name = Table.printable(answer.text("node"));
    String state = answer.text("state");
    boolean gone = Lists.isGone(answer);
    List<AnswerFields> problems = answer.docs("problems");
    if (state.equals("ok")) {
      lines.add(name + " is well.");
    } else {
      String since = TimeText.since(answer.text("since"), now);
      String reason = gone || problems.isEmpty() ? answer.text("reason") : "";
      lines.painted(
          name
              + (since.isEmpty() ? " is " : " has been ")
              + colours.state(state)
              + (since.isEmpty() ? "" : " " + since)
              + (reason.isEmpty() ? "." : ": " + Table.printable(reason) + "."));
      if (reason.isEmpty() && problems.isEmpty()) {
        lines.add("The reason is not known. Ask there: echofield why health");
      }
    }
    String presence = NoticeFormatter.presence(answer, now);
    // A machine that is late has a problem of its own below.
    if (!presence.isEmpty() && !answer.has("late_since")) {
      lines.add(name + (presence.startsWith("away") ? " is " : " ") + presence + ".");
    }
    for (AnswerFields problem : problems) {
      // The first sentence said already that this node is not reachable.
      boolean repeats =
          List.of("silent", "gone").contains(problem.text("code"))
              && problem.texts("nodes").size() == 1;
      lines.labelled("", problem.joined(" ", repeats ? "" : "what", "why", "known"));
      next(problem, name, lines);
    }
    boolean named = answer.has("link") && !OwnLinks.has(answer.text("link"));
    String way = answer.has("via") ? ", through {via}." : named ? " on the link {link}." : ".";
    String heard = "Its last report came " + Lists.heard(answer) + " ago" + answer.fill(way);
    lines.addIf(!answer.flag("self") && answer.has("age_s"), heard);
    // Whether the node's last link works for others.
    List<String> others = answer.texts("heard_there");
    if (gone && answer.has("heard_there")) {
      lines.add(
          others.isEmpty()
              ? answer.fill("No other node is reachable there: see echofield link show {link}")
              : "Still reachable there: " + MessageCatalog.names(others) + ". So that link works.");
    }
    return lines
        .labelled("If it is gone for good: ", gone ? answer.text("forget") : "")
        .fit(colours);
  }

  /** Adds the next step. Omits the command if it is the one that the user just typed. */
  private static void next(AnswerFields problem, String node, Lines lines) {
    boolean recovers = problem.flag("by_itself") && !problem.has("known");
    String command = problem.text("command");
    boolean typed = (command + " ").startsWith("echofield why node " + node + " ");
    lines
        .addIf(recovers && !problem.text("state").equals("suspect"), "  It recovers automatically.")
        .labelled("  Next: ", problem.text("next"))
        .labelled("  Type: ", typed ? "" : command);
  }

  /** Explains why entries are pending. */
  public static List<String> outbox(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    for (AnswerFields link : answer.docs("links")) {
      String wait = link.counted("owed", "entry") + (link.number("owed") == 1 ? " waits" : " wait");
      String oldest =
          link.has("oldest_s")
              ? ", the oldest for " + TimeText.seconds(link.number("oldest_s"))
              : "";
      lines
          .add(wait + link.fill(" for the link {name}") + oldest + ".")
          .add("  " + sentence(link.text("why")))
          .labelled("  Next: ", link.text("next"));
    }
    String nothing = "Nothing is pending: other nodes have every entry of this one.";
    return lines.addIf(answer.docs("links").isEmpty(), nothing).fit(colours);
  }

  private static String sentence(String text) {
    return text.isEmpty()
        ? ""
        : text.substring(0, 1).toUpperCase(Locale.ROOT)
            + text.substring(1)
            + (text.endsWith(".") ? "" : ".");
  }
}
