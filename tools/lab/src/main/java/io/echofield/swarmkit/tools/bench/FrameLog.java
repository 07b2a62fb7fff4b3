package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Records every frame that the nodes of a virtual swarm send, including lost ones, until it is
 * cleared.
 *
 * <p>The size of a frame includes its MAC and signature.
 */
final class FrameLog implements SwarmWatcher {
  /** System property that enables printing of the recorded frames. */
  private static final String PRINT_PROPERTY = "echofield.bench.frames";

  private final List<SentFrame> sentFrames = new ArrayList<>();

  /** The content of a frame; BEACON has three forms. */
  enum Kind {
    /** BEACON by radio without health and leases. */
    DIGEST,
    /** BEACON by radio with health and leases. */
    STATUS,
    BEACON,
    HEAD,
    HEADS,
    RANGES,
    WANT,
    HEADSIG,
    ENTRIES,
    FRAG,
    /** Entries that a transport retains for later readers. */
    TAIL
  }

  /** Frames for reconciliation: everything except beacons and payload. */
  static final Set<Kind> RECONCILIATION = EnumSet.of(Kind.HEAD, Kind.HEADS, Kind.RANGES, Kind.WANT);

  /** Frames with entries and their signatures. */
  static final Set<Kind> PAYLOAD = EnumSet.of(Kind.ENTRIES, Kind.FRAG, Kind.HEADSIG, Kind.TAIL);

  /** A recorded frame. */
  record SentFrame(long atMillis, VirtualNode sender, Kind kind, Message message, int bytes) {
    @Override
    public String toString() {
      return Texts.format("%,9d ms %-8s %-7s %6d B", atMillis, sender, kind, bytes);
    }
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    VirtualSwarm swarm = node.swarm();
    Message message =
        swarm
            .decode(frame)
            .fold(
                read -> read.message(),
                reason -> {
                  throw new IllegalStateException("a node sent an invalid frame: " + reason);
                });
    Kind kind = channel == Channel.TAIL ? Kind.TAIL : kindOf(message, cell);
    sentFrames.add(new SentFrame(swarm.nowMillis(), node, kind, message, frame.size()));
  }

  void clear() {
    sentFrames.clear();
  }

  /**
   * Prints every frame on stderr if the system property {@code echofield.bench.frames} is set, for
   * debugging.
   */
  void printIfEnabled() {
    if (Boolean.getBoolean(PRINT_PROPERTY)) {
      sentFrames.forEach(System.err::println);
    }
  }

  List<SentFrame> all() {
    return sentFrames;
  }

  List<SentFrame> ofKinds(Set<Kind> kinds) {
    return filter(frame -> kinds.contains(frame.kind()));
  }

  List<SentFrame> filter(Predicate<SentFrame> predicate) {
    return sentFrames.stream().filter(predicate).toList();
  }

  static long bytes(List<SentFrame> frames) {
    return frames.stream().mapToLong(SentFrame::bytes).sum();
  }

  private static Kind kindOf(Message message, VirtualCell cell) {
    return switch (message) {
      case Message.Beacon _ when !cell.limits().radio() -> Kind.BEACON;
      case Message.Beacon beacon -> beacon.health().isPresent() ? Kind.STATUS : Kind.DIGEST;
      case Message.Heads _ -> Kind.HEADS;
      case Message.HeadSigMessage _ -> Kind.HEADSIG;
      case Message.Delta _, Message.Entries _ -> Kind.ENTRIES;
      case Message.Ranges _ -> Kind.RANGES;
      case Message.Want _ -> Kind.WANT;
      case Message.Frag _ -> Kind.FRAG;
      case Message.Head _ -> Kind.HEAD;
    };
  }
}
