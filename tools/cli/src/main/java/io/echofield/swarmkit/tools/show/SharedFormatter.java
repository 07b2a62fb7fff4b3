package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the settings that operators share. */
public final class SharedFormatter {
  private static final String NODE = "node=";
  private static final String STOP = Paragraph.INDENT + "echofield config share --stop ";
  private static final String UNDO = "To undo it, repeat with --previous in place of the file.";
  private static final String NOBODY = "No member is known to have this label.";

  private SharedFormatter() {}

  /** Returns the lines for {@code config share}. */
  public static List<String> share(AnswerFields answer, Colours colours) {
    Lines lines = new Lines();
    for (AnswerFields fault : answer.docs("faults")) {
      String place =
          fault.number("line") == 0 ? "" : ":" + fault.text("line") + ":" + fault.text("column");
      lines.add(fault.text("source") + place + ": " + fault.text("message"));
    }
    if (!answer.docs("faults").isEmpty()) {
      return lines.add("Nothing was shared.").fit(colours);
    }
    boolean done = answer.has("id");
    List<String> nodes = answer.texts("nodes");
    String whom =
        whom(answer) + (nodes.isEmpty() ? "" : ": " + MessageCatalog.joinNames(nodes)) + ".";
    if (answer.flag("stop")) {
      lines.paragraph((done ? "Stopped" : "Would stop") + " sharing settings for " + whom);
    } else {
      String what =
          answer.has("again")
              ? "Going back to settings "
                  + answer.number("again")
                  + " ("
                  + answer.text("file")
                  + ")"
              : answer.text("file") + " is valid";
      String counts =
          Stream.of("check", "rule", "script", "schedule")
              .filter(noun -> answer.number(noun + "s") > 0)
              .map(noun -> answer.counted(noun + "s", noun))
              .collect(Collectors.joining(", "));
      lines.paragraph(what + (counts.isEmpty() ? "" : ": " + counts) + ".");
      String how = done ? "Shared as settings " : "Would be shared as settings ";
      lines.paragraph(how + answer.number("number") + ", for " + whom);
      if (answer.has("replaces_operator") && !answer.has("again")) {
        String replaces = answer.fill("This replaces what {replaces_operator} shared.");
        lines.paragraph(done ? replaces + " " + UNDO : replaces);
      }
    }
    lines.addIf(nodes.isEmpty(), NOBODY).all(stronger(answer.texts("stronger")));
    lines.add(done ? "See who has applied this: echofield config shared" : "Nothing was changed.");
    return lines.list();
  }

  /**
   * Lists the earlier settings that take precedence over the new ones, and how to stop sharing
   * them.
   */
  private static List<String> stronger(List<String> labels) {
    if (labels.isEmpty()) {
      return List.of();
    }
    List<String> groups = labels.stream().filter(label -> !label.startsWith(NODE)).toList();
    List<String> machines =
        labels.stream()
            .filter(label -> label.startsWith(NODE))
            .map(label -> label.substring(NODE.length()))
            .toList();
    Lines lines = new Lines();
    lines.paragraph(
        "Earlier settings for "
            + MessageCatalog.joinNames(Stream.concat(groups.stream(), machines.stream()).toList())
            + " stay in force, and win where both have the same check, rule, script or schedule. To end them:");
    groups.forEach(label -> lines.add(STOP + "--label " + ShellWord.of(label)));
    return lines.labelled(STOP + "--on ", String.join(",", machines)).list();
  }

  private static String whom(AnswerFields settings) {
    return settings.text("label").isEmpty() ? "all" : settings.text("label");
  }

  /** Returns the lines for {@code config shared}. */
  public static List<String> shared(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    // A machine reports repairs only under the highest-precedence settings that contain the rule.
    Set<String> repairing =
        answer.docs("settings").stream()
            .flatMap(settings -> settings.docs("nodes").stream())
            .filter(node -> node.flag("repairs"))
            .map(node -> node.text("node"))
            .collect(Collectors.toSet());
    for (AnswerFields settings : answer.docs("settings")) {
      // Hide withdrawn settings once every machine has applied the withdrawal.
      if (!settings.flag("stop") || applied(settings) < settings.docs("nodes").size()) {
        lines.addIf(!lines.list().isEmpty(), "").all(settings(settings, repairing, colours, now));
      }
    }
    if (lines.list().isEmpty()) {
      lines.add("No settings are shared. An operator shares them: echofield config share FILE");
    }
    Map<List<String>, SortedSet<String>> lacking = new LinkedHashMap<>();
    answer.docs("settings").stream()
        .flatMap(settings -> settings.docs("nodes").stream())
        .forEach(
            node ->
                lacking
                    .computeIfAbsent(node.texts("needs"), any -> new TreeSet<>())
                    .add(node.text("node")));
    lacking.forEach(
        (words, nodes) -> lines.all(needs(MessageCatalog.joinNames(List.copyOf(nodes)), words)));
    for (AnswerFields ignored : answer.docs("ignored")) {
      String why =
          ignored.text("why").equals("no-operator")
              ? ignored.text("by") + " is not an operator."
              : "another operator has shared others meanwhile. Share them again if they"
                  + " should apply.";
      lines.add("").paragraph("Ignored: " + title(ignored, now) + ": " + why);
    }
    return lines.list();
  }

  /** Returns advice on granting the consent that shared settings need on these machines. */
  static List<String> needs(String machines, List<String> words) {
    String typed = words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    return words.isEmpty()
        ? List.of()
        : new Lines()
            .paragraph("Shared settings need more consent. To give it, run on " + machines + ":")
            .add(Paragraph.INDENT + "sudo echofield config accept " + typed)
            .list();
  }

  private static long applied(AnswerFields settings) {
    return settings.docs("nodes").stream()
        .filter(one -> one.text("state").equals("applied"))
        .count();
  }

  private static String title(AnswerFields settings, Instant now) {
    String age = TimeText.age(settings.text("time"), now);
    return Texts.format(
        "settings %d for %s (%sfrom %s%s)",
        settings.number("number"),
        whom(settings),
        settings.text("file").isEmpty() ? "" : settings.text("file") + ", ",
        settings.text("by") + (settings.flag("by_removed") ? " before its removal" : ""),
        age.equals("-") ? "" : ", " + age + " ago");
  }

  private static List<String> settings(
      AnswerFields settings, Set<String> repairing, Colours colours, Instant now) {
    List<AnswerFields> nodes = settings.docs("nodes");
    String title = "S" + title(settings, now).substring(1);
    Lines lines = new Lines().paragraph(title + (settings.flag("stop") ? " end the sharing." : ""));
    String machines = Plural.of(nodes.size(), "machine") + ".";
    lines.add(nodes.isEmpty() ? NOBODY : "Applied on " + applied(settings) + " of " + machines);
    lines.addIf(!settings.flag("complete"), "Parts of the text have not arrived here yet.");
    // Group machines with the same status on one line.
    Map<String, List<String>> groups = new LinkedHashMap<>();
    for (AnswerFields node : nodes) {
      groups.computeIfAbsent(said(node, settings), any -> new ArrayList<>()).add(node.text("node"));
    }
    groups.forEach((said, names) -> lines.below(String.join(", ", names) + ": " + said));
    List<String> passive =
        nodes.stream()
            .filter(node -> List.of("off", "dry-run").contains(node.text("mode")))
            .filter(node -> node.text("state").equals("applied"))
            .filter(
                node -> node.texts("needs").stream().noneMatch(one -> one.startsWith("repairs=")))
            .map(node -> node.text("node"))
            .filter(name -> !repairing.contains(name))
            .toList();
    if (!passive.isEmpty() && settings.number("rules") > 0) {
      lines.paragraph(
          "Rules repair nothing on "
              + MessageCatalog.joinNames(passive)
              + " until remediation.mode in the machine's own file is auto or approve."
              + " To allow only restarts, run there: sudo echofield config accept repairs=SERVICE");
    }
    return lines.fit(colours);
  }

  /** Describes the parts of the settings that an earlier release does not support. */
  private static String lack(AnswerFields settings) {
    List<String> all = new ArrayList<>();
    settings.doc("scripts").fields().keySet().forEach(name -> all.add("the script " + name));
    if (settings.number("schedules") > 0) {
      all.add("the schedules");
    }
    return all.isEmpty() ? "" : "lacks " + String.join(", ", all) + ": update echofield there";
  }

  private static String said(AnswerFields node, AnswerFields settings) {
    String detail =
        Lines.joined("; ", node.flag("outdated") ? lack(settings) : "", node.text("detail"));
    return switch (node.text("state")) {
      case "applied" -> detail.isEmpty() ? "applied" : "applied; " + detail;
      case "refused" -> "refused, the earlier settings stay; " + detail;
      case "waiting" -> "not yet; " + detail;
      case "away" -> "away; applies when it returns";
      case "old-version" ->
          "received, but no answer; update echofield there, it is probably too old";
      default -> "no answer yet";
    };
  }

  /** Returns the lines for {@code config shared --text}. A single file is printed unchanged. */
  public static List<String> texts(AnswerFields answer) {
    List<AnswerFields> all =
        answer.docs("settings").stream().filter(one -> !one.flag("stop")).toList();
    Lines lines = new Lines();
    for (AnswerFields settings : all) {
      String title = "--- # settings " + settings.number("number") + " for " + whom(settings);
      lines.addIf(all.size() > 1, title);
      settings.text("text").lines().forEach(line -> lines.add(line.replace('\t', ' ')));
    }
    return lines.list();
  }
}
