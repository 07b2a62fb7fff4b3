package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Optional;

/**
 * Finds scripts that were shared with a machine so recently that its reports cannot list them yet.
 */
public final class ArrivingScripts {
  /** A machine reports its actions within 30 s after they have changed. */
  private static final long REPORT_DELAY_MILLIS_MAX = 30_000;

  private ArrivingScripts() {}

  /** Whether a script of this name is on its way to a member. Call on the driver thread. */
  public static boolean isArriving(SwarmNode node, Author target, ActionName script) {
    Optional<Member> member = node.roster().member(target);
    return member.isPresent()
        && SharedVersions.recent(node)
            .newest()
            .filter(share ->
                share.scripts().isPresent()
                    && SharedReport.hasLabel(node, member.get(), share.label()))
            .filter(share -> mayBeUnreported(share, target, script, node))
            .flatMap(share -> share.intactContent(node).stream())
            .anyMatch(content -> content.scripts().containsKey(script.text()));
  }

  private static boolean mayBeUnreported(
      Rollout share, Author target, ActionName script, SwarmNode node) {
    MemberAnswer answer = MemberAnswer.latestByMember(share.key(), node).get(target);
    if (answer == null || answer.state() == MemberAnswer.State.WAITING) {
      return true;
    }
    return RolloutRemarks.hasReadAll(answer)
        && !RolloutRemarks.rejectsScript(answer, script)
        && node.now().wallMillis() - share.time().wallMillis() < REPORT_DELAY_MILLIS_MAX;
  }
}
