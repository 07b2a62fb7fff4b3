package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.app.membership.answers.MemberList;
import io.echofield.swarmkit.app.membership.answers.MemberList.MemberRow;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.feature.transfer.answers.FileList;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Prompt;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Asks for confirmation before a machine is removed that is reachable or has undelivered data.
 * Never prompts in scripts.
 */
final class RemovalPrompt {
  private static final int KEY_DIGITS_MIN = 8;

  private RemovalPrompt() {}

  /**
   * Ends the command if the user declines. Without a prompt, it still warns of waiting data.
   *
   * @param requests creates the request for a call
   * @param node a node name or key prefix
   */
  static void confirm(Globals globals, Function<String, AgentRequest> requests, String node) {
    if (globals.isDryRun()) {
      return;
    }
    String typed = node.toLowerCase(Locale.ROOT);
    List<SourceRow> sources = sources(requests);
    if (!Prompt.isPossible(globals) || globals.isYes()) {
      String name = sources.isEmpty() ? typed : nameOf(typed, requests);
      HintPrinter.printInAnyFormat(globals, SwarmFormatter.backlogWarning(name, sources));
      return;
    }
    for (MemberRow member : members(requests)) {
      List<String> warning = new ArrayList<>(SwarmFormatter.backlogWarning(member.node(), sources));
      if (isReachablePeer(member)) {
        warning.addAll(SwarmFormatter.removalWarning(member));
      }
      if (matches(member, typed) && !warning.isEmpty()) {
        Prompt.confirm(globals, warning, "Remove " + member.node() + "?");
      }
    }
  }

  private static List<MemberRow> members(Function<String, AgentRequest> requests) {
    return requests.apply("swarm.members").sendChecked().as(MemberList.class).members();
  }

  private static String nameOf(String typed, Function<String, AgentRequest> requests) {
    return members(requests).stream()
        .filter(member -> matches(member, typed))
        .map(MemberRow::node)
        .findFirst()
        .orElse(typed);
  }

  /** Returns none after an error, which must not prevent the removal of a stolen machine. */
  private static List<SourceRow> sources(Function<String, AgentRequest> requests) {
    try {
      return requests.apply("file.list").sendChecked().as(FileList.class).sources();
    } catch (Failure e) {
      return List.of();
    }
  }

  private static boolean matches(MemberRow member, String typed) {
    return member.node().equals(typed)
        || (typed.length() >= KEY_DIGITS_MIN && member.key().startsWith(typed));
  }

  private static boolean isReachablePeer(MemberRow member) {
    return !member.self()
        && Stream.of(PeerState.values())
            .anyMatch(state -> state.isReachable() && state.word().equals(member.state()));
  }
}
