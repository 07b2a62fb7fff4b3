package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.app.membership.answers.MemberList;
import io.echofield.swarmkit.app.membership.answers.MemberList.MemberRow;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Prompt;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.util.Locale;
import java.util.stream.Stream;

/** Asks for confirmation before a reachable machine is removed. Never prompts in scripts. */
final class RemovalPrompt {
  private static final int KEY_DIGITS_MIN = 8;

  private RemovalPrompt() {}

  /**
   * Ends the command if the user declines.
   *
   * @param membersRequest the request that lists the members
   * @param node a node name or key prefix
   */
  static void confirm(Globals globals, AgentRequest membersRequest, String node) {
    if (!Prompt.isPossible(globals) || globals.isYes() || globals.isDryRun()) {
      return;
    }
    for (MemberRow member : membersRequest.sendChecked().as(MemberList.class).members()) {
      if (matches(member, node.toLowerCase(Locale.ROOT)) && isReachablePeer(member)) {
        Prompt.confirm(
            globals, SwarmFormatter.removalWarning(member), "Remove " + member.node() + "?");
      }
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
