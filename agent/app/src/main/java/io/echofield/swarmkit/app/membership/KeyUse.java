package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.node.context.IncarnationDetector;
import java.util.Optional;

/** Whether another machine uses the key of a member that asks for a new name. */
enum KeyUse {
  /** Only the machine that asks, as far as this node can see. */
  APPLICANT_ONLY,
  ELSEWHERE,
  /** It is too early to say. */
  UNCLEAR;

  /** Two copies push each other off a broker, and each reconnects within 30 s. */
  static final long WATCH_MILLIS = 40_000;

  /** By this uptime, a node has noticed its duplicate and reports it. */
  private static final long NOTICED_SECONDS = 600;

  /**
   * Judges by what this node hears of the member.
   *
   * @param session of the agent that asks, or 0 if none runs; earlier releases send none
   * @param watchedMillis time since it first asked
   */
  static KeyUse of(PeerView member, Optional<Long> session, long watchedMillis) {
    boolean there = member.state().isThere();
    boolean otherSession = session.isPresent() && !session.equals(member.peer().map(Peer::session));
    if (there && (otherSession || member.readings().contains(IncarnationDetector.DUPLICATE))) {
      return ELSEWHERE;
    }
    boolean certain =
        there
            ? member
                .report()
                .filter(report -> report.uptimeSeconds() >= NOTICED_SECONDS)
                .isPresent()
            : member.state() != PeerState.SUSPECT && session.equals(Optional.of(0L));
    return certain || watchedMillis >= WATCH_MILLIS ? APPLICANT_ONLY : UNCLEAR;
  }
}
