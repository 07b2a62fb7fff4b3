package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.node.context.IncarnationDetector;
import java.util.Optional;

/** Whether another machine uses the key of a member that asks for a new name. */
enum KeyUse {
  /** Only the requesting machine uses the key, as far as this node can tell. */
  APPLICANT_ONLY,
  ELSEWHERE,
  /** The member has not been observed for long enough to decide. */
  UNCLEAR;

  /**
   * How long to watch for a duplicate node. Duplicates disconnect each other from a broker, and
   * each reconnects within 30 s.
   */
  static final long WATCH_MILLIS = 40_000;

  /** Uptime after which a node would have detected and reported its duplicate. */
  private static final long DUPLICATE_DETECTION_SECONDS = 600;

  /**
   * Determines who uses the key from this node's view of the member.
   *
   * @param session the session of the requesting agent, or 0 if none is running; earlier releases
   *     send none
   * @param watchedMillis the time since the first request
   */
  static KeyUse of(PeerView member, Optional<Long> session, long watchedMillis) {
    boolean reachable = member.state().isReachable();
    boolean otherSession = session.isPresent() && !session.equals(member.peer().map(Peer::session));
    if (reachable && (otherSession || member.readings().contains(IncarnationDetector.DUPLICATE))) {
      return ELSEWHERE;
    }
    boolean certain =
        reachable
            ? member
                .report()
                .filter(report -> report.uptimeSeconds() >= DUPLICATE_DETECTION_SECONDS)
                .isPresent()
            : member.state() != PeerState.SUSPECT && session.equals(Optional.of(0L));
    return certain || watchedMillis >= WATCH_MILLIS ? APPLICANT_ONLY : UNCLEAR;
  }
}
