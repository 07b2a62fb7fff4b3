package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.app.membership.answers.SwarmBackup;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.LockedOut;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.Reconnection;
import io.echofield.swarmkit.app.membership.answers.UnknownMachines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats the results of {@code swarm backup} and {@code swarm recover}. */
public final class RecoveryFormatter {
  private RecoveryFormatter() {}

  /** Reports that the recovery file was written. */
  public static List<String> formatBackup(SwarmBackup answer, Path file, boolean encrypted) {
    return new Lines()
        .add(
            "The recovery file of \"" + answer.title() + "\" is " + file + ".",
            encrypted
                ? "Keep it on another machine, and its passphrase in a different place."
                : "Keep it on another machine: whoever has it decides who is a member.",
            "If this machine is lost, run on a member or a new machine:",
            "  echofield swarm recover FILE")
        .toList();
  }

  /**
   * Reports that this node now manages the members, and how they reach it.
   *
   * @param start the command that starts the node, if it is not running
   */
  public static List<String> formatRecovered(SwarmRecovered answer, Optional<String> start) {
    Lines lines =
        new Lines()
            .add(
                answer.node()
                    + " can invite and remove members of \""
                    + answer.title()
                    + "\" now.");
    Optional<Reconnection> reconnection = answer.reconnection();
    Optional<List<String>> addresses = reconnection.flatMap(Reconnection::addresses);
    Optional<String> brokerProblem = answer.brokerStart().brokerProblem();
    if (addresses.isPresent() && brokerProblem.isEmpty() && !answer.onlyBase()) {
      lines.add(
          "Its broker has the lost broker's key. Members reconnect automatically",
          "once their DNS name for that machine, or its address, leads here:");
      addresses.get().forEach(address -> lines.add("  " + address));
    }
    boolean admits = reconnection.flatMap(Reconnection::admitsUnknown).orElse(false);
    lines
        .addIf(
            reconnection.flatMap(Reconnection::keepsOwnKey).orElse(false),
            "Members that know this machine's own key can still connect too. For a recovery",
            "file with both keys, run: echofield swarm backup FILE")
        .addAll(
            reconnection
                .flatMap(Reconnection::lockedOut)
                .map(RecoveryFormatter::lockedOutAdvice)
                .orElse(List.of()))
        .addIf(
            admits,
            "This node admits any machine for one hour, or until a missing member is back.",
            "For another hour, repeat this command. To end it: echofield swarm withdraw --all")
        .addIf(
            reconnection.flatMap(Reconnection::admitsUnknown).equals(Optional.of(false)),
            "This node admits only the members that it knows. If \"echofield swarm members\"",
            "names a rejected one, repeat this command.")
        .addAll(unknownLines(answer.unknown(), admits))
        .addAll(answer.inherited().map(RecoveryFormatter::inheritedLines).orElse(List.of()))
        .addIf(
            answer.noAlerts(),
            "Neither this machine nor a reachable one sends alerts. See: echofield notices")
        .addIf(
            answer.olderFile(),
            "An earlier release wrote this file. It lacks the key of the lost broker, and",
            "what a new machine needs. Write a complete one: echofield swarm backup FILE")
        .addIf(
            brokerProblem.isPresent(),
            "Its broker is not running. Correct that before you remove the lost machine:",
            "  " + brokerProblem.orElse(""));
    List<String> next = new ArrayList<>();
    start.ifPresent(command -> next.add(command + "#start this node"));
    next.add("echofield node list#see which members are back");
    if (admits) {
      next.add("echofield swarm members#see who came in");
    }
    next.add("echofield swarm invite --uses 20#invite the members that stay away");
    if (!answer.onlyBase()) {
      next.add("echofield swarm remove NODE#remove the lost machine");
    }
    answer.moved().map(SwarmFormatter::earlierTaskLines).ifPresent(lines::addAll);
    return lines.addSection(SwarmFormatter.nextSteps(next)).toList();
  }

  /**
   * Explains why some members cannot reconnect through the lost machine's address, and what to do.
   */
  private static List<String> lockedOutAdvice(LockedOut out) {
    String listener = out.listener().orElse("");
    String cause =
        switch (out.cause()) {
          case PORT ->
              "they use port "
                  + out.port().orElse(0)
                  + ", but this broker listens on "
                  + listener
                  + ". Forward that port to it.";
          case BIND ->
              "this broker listens only on "
                  + listener
                  + ". Forward the old address to it, or set broker.bind to 0.0.0.0.";
          case KEY ->
              "the file lacks its key. Repeat this command with a newer file, if you have one.";
          case UNKNOWN -> "";
        };
    if (cause.isEmpty()) {
      return List.of();
    }
    Lines lines =
        new Lines()
            .addParagraph(
                "Members that know only the lost machine's broker cannot connect: "
                    + cause
                    + " Otherwise, paste an invitation on each of them.");
    if (!out.nodes().isEmpty()) {
      lines.addParagraph("Not reachable now: " + String.join(", ", out.nodes()) + ".");
    }
    return lines.toList();
  }

  /** Names the machines that were not in the roster when they tried to log in. */
  static List<String> unknownLines(UnknownMachines unknown, boolean admits) {
    Lines lines = new Lines();
    if (!unknown.cameIn().isEmpty()) {
      lines.addParagraph(
          "Came in after swarm recover: " + String.join(", ", unknown.cameIn()) + ".");
    }
    if (!unknown.rejected().isEmpty()) {
      lines
          .addParagraph(
              "Rejected at their last login: " + String.join(", ", unknown.rejected()) + ".")
          .addIf(admits, "They can come in when they retry.");
    }
    return lines.toList();
  }

  private static List<String> inheritedLines(SwarmRecovered.Inherited inherited) {
    Lines lines = new Lines();
    if (!inherited.accounts().isEmpty()) {
      lines.addParagraph(
          "These broker accounts work with their old passwords: "
              + String.join(", ", inherited.accounts())
              + ".");
    }
    if (!inherited.accountsLeftOut().isEmpty()) {
      lines.addParagraph(
          "These were left out, because this broker has removed or replaced them: "
              + String.join(", ", inherited.accountsLeftOut())
              + ".");
    }
    return lines
        .add(
            "The old settings are not applied. Review them, and copy what you need from:",
            "  " + inherited.settingsFolder())
        .toList();
  }
}
