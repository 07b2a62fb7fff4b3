package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.List;
import java.util.Optional;

/** Something that happened outside the core. */
public sealed interface Event {
  Now now();

  /** Time passed. */
  record Tick(Now now) implements Event {}

  /** A link can carry frames now. */
  record LinkUp(Now now, LinkName link, LinkLimits limits) implements Event {}

  /**
   * A link cannot carry frames any more.
   *
   * @param broken false if the node only restarts its session on a working link: a {@link LinkUp}
   *     follows, and its peers stay reachable
   */
  record LinkDown(Now now, LinkName link, String reason, boolean broken) implements Event {}

  /**
   * A metered link must reduce its traffic.
   *
   * @param intervalFactor the multiplier for the intervals of periodic messages; 1 is normal
   */
  record LinkSlowed(Now now, LinkName link, int intervalFactor) implements Event {}

  /** Sets the members whose last reports this node relays regardless of their age. */
  record RelayedMembersChanged(Now now, List<Author> members) implements Event {
    public RelayedMembersChanged {
      members = List.copyOf(members);
    }
  }

  /** The airtime share of an active radio link changed. Its other limits are unchanged. */
  record LinkPaced(Now now, LinkName link, LinkLimits limits) implements Event {}

  /**
   * A link was added at run time, possibly one that is not in the settings. It is not up yet.
   *
   * @param fallback whether the link is a fallback for other links, so that entries delivered on
   *     them are not pending on it
   */
  record LinkAdded(Now now, LinkName link, boolean fallback) implements Event {}

  /** A link that was down is removed; nothing is pending on it until it is up again. */
  record LinkRemoved(Now now, LinkName link) implements Event {}

  /** A link refused a frame because its queue is full. */
  record LinkRefused(Now now, LinkName link) implements Event {}

  /**
   * A frame arrived.
   *
   * @param writer the name in the topic or file name
   * @param retained whether the transport retained it, so that it may be out of date
   */
  record FrameReceived(
      Now now,
      LinkName link,
      Channel channel,
      Optional<NodeId> writer,
      boolean retained,
      Bytes bytes)
      implements Event {}

  /** A transport reports, without proof, that a node vanished in this session. */
  record PeerVanished(Now now, LinkName link, NodeId node, long session) implements Event {}

  /** A node that was reported as {@link PeerVanished} has continued its session. */
  record PeerReturned(Now now, LinkName link, NodeId node, long session) implements Event {}

  /**
   * A message arrived on the health topic of a node, which may be this one.
   *
   * @param document empty if the topic was cleared
   * @param retained whether it was published before the link came up
   */
  record HealthDocumentReceived(
      Now now, LinkName link, NodeId node, Optional<HealthDocument> document, boolean retained)
      implements Event {}

  /**
   * The checks of a health cycle finished, or a single check finished after its cycle.
   *
   * @param findings the last findings of each check
   * @param newFindings the findings that are new, which the rules evaluate
   * @param checkErrors checks that failed to run, one line each
   * @param late whether a check returned after its cycle had ended
   * @param startMono the latest time at which the checks with new findings started
   * @param complete whether all checks have returned
   */
  record CheckFinished(
      Now now,
      Findings findings,
      Findings newFindings,
      List<String> checkErrors,
      boolean late,
      long startMono,
      boolean complete)
      implements Event {
    public CheckFinished {
      checkErrors = List.copyOf(checkErrors);
    }
  }

  /**
   * An action ended. While the store is read-only, the core ignores this event; the driver repeats
   * it when the store is writable again.
   *
   * @param text what was done; or a line on why it failed, and below it what the action printed
   * @param targetMissing whether nothing was done because the action's object does not exist
   */
  record ActionFinished(
      Now now, TaskKey task, int gen, int term, boolean done, String text, boolean targetMissing)
      implements Event {}

  /**
   * The store is read-only until {@link StoreWritable}. Also the first event of a core that is
   * rebuilt meanwhile, and repeated if the reason changes.
   */
  record StoreReadOnly(Now now, ReadOnly why) implements Event {}

  /** The store is writable again. */
  record StoreWritable(Now now) implements Event {}

  /** The usage of heap or disk has changed. */
  record UsageMeasured(Now now, Usage usage) implements Event {}

  /** A command was given at this node; the reply has the same {@code id}. */
  record CommandReceived(Now now, long id, Command command) implements Event {}
}
