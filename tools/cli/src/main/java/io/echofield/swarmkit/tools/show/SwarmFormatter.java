package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats changes of a closed swarm, with the commands to type next. */
public final class SwarmFormatter {
  /** Enough to tell members apart; {@code -o json} has the complete key. */
  private static final int KEY_DIGITS = 16;

  private static final String NEW = "the new machine";

  private SwarmFormatter() {}

  /** Shows what closing the swarm would do. */
  public static List<String> planned(AnswerFields plan) {
    String keys = plan.text("keys_dir").isEmpty() ? "" : plan.fill(" with keys in {keys_dir}");
    List<AnswerFields> cutOff = plan.docs("cut_off");
    return new Lines()
        .add("would close the swarm " + title(plan) + keys + "; nothing was changed")
        .all(cutOff.isEmpty() ? List.of() : cutOff(cutOff))
        .list();
  }

  /** Lists the nodes that would have to join again, and how. */
  public static List<String> cutOff(List<AnswerFields> nodes) {
    Lines lines =
        new Lines()
            .add(
                nodes.size() == 1
                    ? "This disconnects a node of the open swarm until it joins:"
                    : "This disconnects "
                        + nodes.size()
                        + " nodes of the open swarm until they join:");
    int width = nodes.stream().mapToInt(node -> node.text("node").length()).max().orElse(0);
    for (AnswerFields node : nodes) {
      String form = "  %-" + width + "s  %s";
      lines.add(form.formatted(node.text("node"), node.text("next")).stripTrailing());
    }
    return lines.list();
  }

  /**
   * Reports that the swarm is closed.
   *
   * @param start the command that starts the node, if it is not running
   */
  public static List<String> created(AnswerFields answer, Colours colours, Optional<String> start) {
    String first = answer.fill(" is closed. Its first member is {node}.");
    Lines lines = new Lines().painted("The swarm " + colours.bold(title(answer)) + first);
    lines.addIf(answer.flag("encrypted"), "Only members can read its tasks and files.");
    lines.addIf(
        answer.has("keep"),
        Texts.format(
            "It keeps its newest %,d finished tasks, and archives older ones here.",
            answer.number("keep")),
        "Once it has forgotten some, earlier versions of EchoField cannot join.");
    AnswerFields broker = answer.doc("broker");
    String address = broker.text("address").replaceFirst("(.*:.*)", "[$1]");
    lines.addIf(
        broker.has("port"),
        address.startsWith("127.")
            ? broker.fill(
                "This machine has no network address now. When it has one, others can use port {port}.")
            : "Other machines reach it on " + address + broker.fill(":{port}, encrypted."));
    lines.addIf(
        answer.has("broker_problem"),
        "Other machines do not reach its broker:",
        answer.fill("  {broker_problem}"));
    List<String> next = new ArrayList<>();
    start.ifPresent(command -> next.add(command + "#start this node"));
    if (!answer.has("authority_kept") || answer.flag("authority_kept")) {
      next.add("echofield swarm invite NAME#a line to paste on the machine NAME");
      next.add("echofield swarm backup FILE#so that another node can take over");
    }
    return lines.all(past(answer)).add("").all(next(next)).list();
  }

  /** Explains how long and how often the printed line is valid. */
  public static List<String> invited(AnswerFields answer, Instant now) {
    return invitation(answer, now, "Paste the line on " + answer.shown("node", NEW) + ".");
  }

  /** Like {@link #invited}, for a code in a file. */
  public static List<String> invitedByFile(AnswerFields answer, Instant now) {
    String take = answer.fill("The code is in {file}. Take it to ") + answer.shown("node", NEW);
    return invitation(answer, now, take + " and type there:", answer.fill("  {command}"));
  }

  private static List<String> invitation(AnswerFields answer, Instant now, String... howToUse) {
    Lines lines = new Lines();
    if (answer.has("removed")) {
      String moved = answer.counted("tasks_moved", "open task") + answer.fill(" moved to {node}.");
      lines.add(answer.fill("{removed} is no longer a member; ") + moved).all(ended(answer));
    }
    long uses = Math.max(1, answer.number("uses"));
    String valid = (uses == 1 ? "once, " : uses + " times, ") + until(answer.text("expires"), now);
    return lines
        .add(howToUse)
        // The user may mean a new machine.
        .addIf(
            answer.flag("member_already"),
            answer.fill(
                "{node} is a member: the line gives that machine one more link to this one."),
            answer.fill("For another machine in its place: echofield swarm replace {node} {node}"))
        .addIf(
            answer.text("command").startsWith("sudo "),
            "Leave out sudo if the node there is not the installed service.")
        .add("It is valid " + valid + ". Keep it secret until then.")
        .all(reach(answer))
        .list();
  }

  /** Explains the membership file, which gives its holder the node's identity. */
  public static List<String> membershipWritten(AnswerFields answer) {
    return new Lines()
        .all(
            answer.lines(
                "{node} is a member of \"{title}\" now.",
                "Whoever has the file {file} is {node}: carry it yourself,",
                "and delete it afterwards. On the new machine, without any network:",
                "  {command}",
                "If it is lost: echofield swarm remove {node}"))
        .addIf(
            answer.flag("encrypted"),
            "The swarm encrypts, so earlier versions of EchoField refuse the file.")
        .all(missingRoster(answer))
        .list();
  }

  /** Says that a membership file is valid, but did not carry the roster. */
  private static List<String> missingRoster(AnswerFields answer) {
    return answer.has("roster_problem")
        ? answer.lines(
            "The roster was not copied: {roster_problem}.",
            "{node} runs no tasks until it has the roster, from its first link or from a",
            "file that a member writes with: echofield sync export")
        : List.of();
  }

  /** Says how the invited machine reaches this one. */
  private static List<String> reach(AnswerFields answer) {
    String append = "  append --sync-path DIR or --link URI to the line";
    if (!answer.texts("reach").isEmpty()) {
      Lines lines = new Lines().add("The machine must reach one of:");
      answer.texts("reach").forEach(address -> lines.add("  " + address));
      return lines.list();
    } else if (answer.flag("broker")) {
      return List.of(
          "This machine has no network address now, so the line contains no link to it.",
          "Invite again when it has one, or add a link between the two machines there:",
          append);
    } else if (answer.has("broker_problem")) {
      return new Lines()
          .add("The line contains no link to this machine:")
          .below(answer.text("broker_problem"))
          .add("Invite again when that is mended, or append --sync-path DIR or --link URI.")
          .list();
    }
    return List.of(
        "This node has no broker for other machines. Name a link that both can use:", append);
  }

  private static String until(String expires, Instant now) {
    Instant end = TimeText.parse(expires);
    if (end == null) {
      return expires.isEmpty() ? "for a short time" : "until " + Table.printable(expires);
    }
    long seconds = Math.max(0, Duration.between(now, end).toSeconds());
    // Round up: a validity of 24 h must not read "23 h 59 min" a moment later.
    return "within " + TimeText.seconds((seconds + 59) / 60 * 60).replace(" 0 min", "");
  }

  /**
   * Reports that this machine joined.
   *
   * @param start the command that starts the node, if it is not running
   */
  public static List<String> joined(AnswerFields answer, Colours colours, Optional<String> start) {
    String is = answer.flag("member_already") ? " stays a member of " : " is a member of ";
    String by =
        answer.text("invited_by").isEmpty() ? "." : answer.fill(", invited by {invited_by}.");
    Lines lines =
        new Lines().painted(answer.fill("{node}") + is + colours.bold(title(answer)) + by);
    String before = answer.text("node_before");
    boolean renamed = !before.isEmpty() && !before.equals(answer.text("node"));
    if (answer.flag("by_file")) {
      lines.addIf(renamed, "It was called " + before + " before.");
      lines.add("Delete the file now: whoever has it is this node.");
      lines.all(missingRoster(answer));
    } else if (answer.flag("was_copy")) {
      lines.paragraph(
          answer.fill(
              "It has a new key. The old key and its tasks stay with {node_before}; if no machine has that name now, remove that member."));
    } else if (renamed && answer.flag("member_already")) {
      lines.paragraph(
          answer.fill(
              "It was called {node_before} before, and that name is no longer a member. If this machine is a copy of {node_before}, the original is locked out now: invite it again, and join there with --leave."));
    } else if (renamed) {
      lines.all(
          answer.lines(
              "It was called {node_before} before. If the line was meant for another machine, type on",
              "{invited_by}: echofield swarm invite {node_before}, and paste that line here."));
    }
    for (String link : answer.texts("links")) {
      Optional<String> unreached =
          answer.docs("link_states").stream()
              .filter(state -> state.text("link").equals(link) && !state.flag("reached"))
              .map(state -> state.fill(" (not reached yet: {reason})"))
              .findFirst();
      String address = link.startsWith("file:") ? link : link.replaceFirst("[?].*", "");
      lines.add("It keeps the link " + address + unreached.orElse("") + ".");
    }
    if (!answer.texts("accepts").isEmpty()) {
      lines.paragraph(
          "It accepts from operators: "
              + String.join(", ", answer.texts("accepts"))
              + ". To change that: echofield config accept");
    }
    String next =
        start
            .map(command -> command + "#start this node")
            .orElse("echofield node list#the other nodes");
    return lines.all(farewell(answer)).all(past(answer)).section(next(List.of(next))).list();
  }

  /** Explains what happened to the node's tasks from the open swarm. */
  private static List<String> past(AnswerFields answer) {
    String kept = "It keeps " + answer.counted("tasks_kept", "open task") + ".";
    String list = "  echofield task list --data-dir " + ShellWord.of(answer.text("archive"));
    return new Lines()
        .addIf(answer.number("tasks_kept") > 0, kept)
        .addIf(answer.has("archive"), "To see its earlier tasks:", list)
        .list();
  }

  /** Lists members and valid invitations, and counts the removed machines. */
  public static List<String> members(AnswerFields answer, Colours colours, Instant now) {
    Table table = new Table(colours, "NODE", "ROLE", "STATE", ">HEARD", "VERSION", "KEY");
    for (AnswerFields member : answer.docs("members")) {
      table.row(
          member.text("node"),
          member.text("role"),
          member.text("state"),
          member.flag("self") || !member.has("heard_ms")
              ? "-"
              : TimeText.seconds(member.number("heard_ms") / 1000),
          member.shown("version", "-"),
          shortKey(member.text("key")));
    }
    Table open = new Table(colours, "INVITED", ">USES LEFT", "VALID", "ID");
    for (AnswerFields one : answer.docs("invitations")) {
      String valid = until(one.text("expires"), now);
      open.row(one.shown("node", "any machine"), one.number("uses_left"), valid, one.text("id"));
    }
    int removed = answer.docs("removed").size();
    List<String> renamed =
        answer.docs("members").stream()
            .filter(member -> member.has("former_name"))
            .map(member -> member.fill("{node} has the key of the former member {former_name}."))
            .toList();
    return new Lines()
        .painted(colours.bold(title(answer)))
        .all(table.lines())
        .section(renamed)
        .section(open.linesOr())
        .addIf(removed > 0, "", "Removed: " + Plural.of(removed, "machine") + ".")
        .list();
  }

  /** Reports that a member is an operator, and warns if it can reach the authority's key. */
  public static List<String> appointed(AnswerFields answer) {
    if (answer.flag("operator_already")) {
      return answer.lines("{node} is an operator already; nothing was changed.");
    }
    return new Lines()
        .add(answer.fill("{node} is an operator now."))
        .add("It can give orders, share settings and move files once a link reaches it.")
        .addIf(
            answer.flag("scripts_here"),
            "This machine accepts scripts, so an operator's script could read its authority",
            "key. To change that: echofield config accept")
        .list();
  }

  /** Warns before the removal of a member that is in contact. */
  public static List<String> removing(AnswerFields member) {
    return member.lines(
        "{node} is in contact. If you remove it,",
        "it takes no more orders, and drops the shared rules and schedules.",
        "To undo that, somebody must log in there and join again.");
  }

  /** Reports that a member was removed, and which invitations that ended. */
  public static List<String> removed(AnswerFields answer) {
    return new Lines()
        .add(answer.fill("{node} is no longer a member, and the swarm has a new key."))
        .add("The other members apply this as soon as a link reaches them.")
        .addIf(
            answer.flag("authority") && !answer.flag("stolen"),
            "What it shared and ordered stays valid, also what has not arrived here yet.")
        .addIf(
            answer.flag("authority"),
            "It has the authority key, which cannot be revoked. If it was stolen, only a new",
            "swarm is safe: move every machine there with echofield join --leave CODE.")
        .all(failingOrders(answer))
        .all(ended(answer))
        .add(
            "To bring it back, type this and paste the line on that machine:",
            answer.fill("  echofield swarm invite {node}"))
        .list();
  }

  private static List<String> failingOrders(AnswerFields answer) {
    List<AnswerFields> failing =
        answer.docs("orders").stream().filter(order -> !order.flag("runs")).toList();
    Lines lines =
        new Lines()
            .addIf(!failing.isEmpty(), "These tasks of it will not run; add them again if needed:");
    for (AnswerFields order : failing) {
      String id = order.text("id").substring(0, 8);
      lines.add("  " + id + order.fill("  {action} on ") + order.shown("node", "any machine"));
    }
    return lines.list();
  }

  /** Explains that a line that others may still use is no longer valid, and how to replace it. */
  private static List<String> ended(AnswerFields answer) {
    Lines lines = new Lines();
    for (AnswerFields one : answer.docs("withdrawn")) {
      long left = one.number("uses_left");
      String others = left == 1 ? "Another machine" : left + " other machines";
      if (one.has("node")) { // for one machine, so nobody else waits for it
        lines.add(withdrawal(one));
      } else {
        lines.add(
            one.fill("This withdrew the invitation {id}, which that machine had used."),
            others + " could still have joined with it. For a new one, type:",
            "  echofield swarm invite" + (left > 1 ? " --uses " + left : ""));
      }
    }
    return lines.list();
  }

  /** Reports which invitations were withdrawn. */
  public static List<String> withdrawn(AnswerFields answer) {
    List<AnswerFields> gone = answer.docs("invitations");
    if (gone.isEmpty()) {
      return List.of("There was no open invitation.");
    }
    return gone.stream().map(SwarmFormatter::withdrawal).toList();
  }

  private static String withdrawal(AnswerFields invitation) {
    String which = invitation.fill(invitation.has("node") ? "for {node}" : "{id}");
    return "The invitation " + which + " is withdrawn.";
  }

  /** Explains what leaving the swarm means. */
  public static List<String> leaving(AnswerFields plan) {
    AnswerFields left = plan.doc("left");
    String what =
        left.flag("dissolved")
            ? " is the last member of \"{title}\", which ends with this."
            : " would leave \"{title}\". To return, it needs a new invitation.";
    return List.of(plan.fill("{node}") + left.fill(what));
  }

  /** Reports that the node left its swarm. */
  public static List<String> left(AnswerFields answer) {
    Lines lines = new Lines().add(answer.fill("{node} belongs to no closed swarm now."));
    return lines.all(farewell(answer)).all(past(answer)).list();
  }

  /** Says what the members of the swarm that the node left have to do. */
  private static List<String> farewell(AnswerFields answer) {
    AnswerFields left = answer.doc("left");
    String at = left.shown("at", "the machine that decides there");
    String type = "If " + title(left) + " still lists it as a member, type on " + at + ":";
    return left.text("command").isEmpty() ? List.of() : List.of(type, left.fill("  {command}"));
  }

  /** Reports that the swarm encrypts, or which members hold that back. */
  public static List<String> encryption(AnswerFields answer, Colours colours) {
    if (answer.flag("encrypted")) {
      return List.of(
          "The swarm encrypts. Each member replaces what it left readable on its links.",
          "Health stays readable for other tools; see: echofield link show NAME");
    }
    return new Lines()
        .add("The swarm does not encrypt yet. These members have not answered:")
        .all(awaited(answer))
        .add("Upgrade or remove them if necessary, then repeat the command.")
        .fit(colours);
  }

  /** Reports what the swarm keeps, and which members hold that back. */
  public static List<String> retention(AnswerFields answer, Colours colours) {
    return new Lines()
        .add(
            answer.has("keep")
                ? Texts.format(
                    "The swarm keeps its newest %,d finished tasks.", answer.number("keep"))
                : "The swarm forgets no tasks. To set a limit: echofield swarm keep 100000")
        .add(Texts.format("  tasks here  %,d", answer.number("tasks")))
        .addIf(
            answer.has("archive"),
            Texts.format(
                "  archive     %s in %s",
                Texts.size(answer.number("archive_bytes")), answer.text("archive")))
        .labelled(
            "  not here    archive files number ",
            String.join(", ", answer.texts("archive_missing")))
        .add(
            answer.docs("problems").stream()
                .flatMap(problem -> problem.lines("{what}", "  {next}").stream())
                .toArray(String[]::new))
        .addIf(
            !answer.docs("waiting_for").isEmpty(),
            "Nothing is forgotten until these members answer or are removed:")
        .all(awaited(answer))
        .fit(colours);
  }

  /** Lists the members that have not answered a poll, by the likely reason. */
  private static List<String> awaited(AnswerFields answer) {
    String absent = String.join(", ", unanswered(answer, false));
    String reachable = String.join(", ", unanswered(answer, true));
    return new Lines()
        .labelled("  away, so they answer when they return: ", absent)
        .labelled("  of an earlier version, or on a slow link: ", reachable)
        .list();
  }

  /** Returns the reachable or the absent members that have not answered a poll. */
  public static List<String> unanswered(AnswerFields answer, boolean reachable) {
    return answer.docs("waiting_for").stream()
        .filter(node -> node.flag("reachable") == reachable)
        .map(node -> node.text("node"))
        .toList();
  }

  /** Reports that the recovery file was written. */
  public static List<String> backedUp(AnswerFields answer) {
    return answer.lines(
        "The recovery file of \"{title}\" is {file}.",
        "Keep it on another machine: whoever has it decides who is a member.",
        "When this machine is lost, type on a member or a new machine:",
        "  echofield swarm recover FILE");
  }

  /**
   * Reports that this node now manages the members, and how they reach it.
   *
   * @param start the command that starts the node, if it is not running
   */
  public static List<String> recovered(AnswerFields answer, Optional<String> start) {
    Lines lines =
        new Lines().add(answer.fill("{node} can invite and remove members of \"{title}\" now."));
    if (answer.has("addresses") && !answer.has("broker_problem")) {
      lines.add(
          "Its broker has the key of the lost machine's. Members reconnect automatically",
          "once their DNS name for that machine, or its address, leads here:");
      answer.texts("addresses").forEach(address -> lines.add("  " + address));
    }
    lines
        .addIf(
            answer.flag("keeps_own_key"),
            "Members that know this machine's own key can still connect too. For a recovery",
            "file with both keys, type: echofield swarm backup FILE")
        .all(lockedOut(answer))
        .addIf(
            answer.flag("admits_unknown"),
            "Until the first member is back, the broker admits any machine, for one hour at",
            "most. To get another hour, repeat this command.")
        .addIf(
            answer.flag("older_file"),
            "An earlier release wrote this file. It lacks the key of the lost broker, and",
            "what a new machine needs. Write a complete one: echofield swarm backup FILE")
        .addIf(
            answer.has("broker_problem"),
            "Its broker does not run. Correct that before you remove the lost machine:",
            answer.fill("  {broker_problem}"));
    List<String> next = new ArrayList<>();
    start.ifPresent(command -> next.add(command + "#start this node"));
    next.add("echofield node list#see which members are back");
    next.add("echofield swarm invite --uses 20#a line for those that have no link here");
    next.add("echofield swarm remove NODE#the machine that is lost");
    return lines.all(past(answer)).section(next(next)).list();
  }

  /** Says which members cannot follow the lost machine's address, and what to do. */
  private static List<String> lockedOut(AnswerFields answer) {
    AnswerFields out = answer.doc("locked_out");
    String cause =
        switch (out.text("cause")) {
          case "port" ->
              "they dial port {port}, but this broker listens on {listener}. Forward that port to it.";
          case "bind" ->
              "this broker listens only on {listener}. Lead the old address there, or set broker.bind to 0.0.0.0.";
          case "key" ->
              "the file lacks its key. Repeat this command with a newer file, if you have one.";
          default -> "";
        };
    if (cause.isEmpty()) {
      return List.of();
    }
    Lines lines =
        new Lines()
            .paragraph(
                out.fill(
                    "Members that know only the lost machine's broker stay out: "
                        + cause
                        + " Otherwise, paste an invitation on each of them."));
    if (!out.texts("nodes").isEmpty()) {
      lines.paragraph("Not in contact now: " + String.join(", ", out.texts("nodes")) + ".");
    }
    return lines.list();
  }

  /** Lists commands and their purposes, which follow a {@code #}. */
  private static List<String> next(List<String> commands) {
    if (commands.isEmpty()) {
      return List.of();
    }
    int width = commands.stream().mapToInt(command -> command.indexOf('#')).max().orElse(0);
    List<String> lines = new ArrayList<>(List.of("Next:"));
    for (String command : commands) {
      String[] parts = command.split("#", 2);
      lines.add(("  %-" + width + "s   %s").formatted(parts[0], parts[1]));
    }
    return lines;
  }

  private static String title(AnswerFields swarm) {
    return swarm.fill("\"{title}\"");
  }

  static String shortKey(String key) {
    return key.substring(0, Math.min(KEY_DIGITS, key.length()));
  }
}
