package io.echofield.swarmkit.tools.sim.air;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.meshtastic.AirtimeThrottle;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** A node's link to its radio while it is up; it paces frames as the real link does. */
final class RadioLink {
  /** Maximum number of queued frames. Further ones are refused. */
  private static final int FRAMES_MAX = 64;

  private final Mesh mesh;
  private final Radio radio;
  private final Deque<Packet.Frame> frames = new ArrayDeque<>();
  private AirtimeThrottle throttle;
  private boolean pausing;
  private boolean overDutyCycle;

  RadioLink(Mesh mesh, Radio radio, AirtimeThrottle throttle) {
    this.mesh = mesh;
    this.radio = radio;
    this.throttle = throttle;
  }

  LinkLimits limits() {
    return LinkLimits.radio(mesh.cell().limits().frameBytesMax(), throttle.share());
  }

  boolean offer(Packet.Frame frame) {
    if (overDutyCycle || frames.size() >= FRAMES_MAX) {
      return false;
    }
    frames.addLast(frame);
    if (!pausing) {
      sendNext();
    }
    return true;
  }

  private void sendNext() {
    pausing = !frames.isEmpty();
    if (pausing) {
      int bytes = frames.getFirst().bytes().size();
      overDutyCycle = !radio.send(mesh.packet(bytes, Optional.of(frames.getFirst())));
      if (!overDutyCycle) {
        frames.removeFirst();
      }
      long pause = overDutyCycle ? Mesh.MINUTE_MILLIS : throttle.share().pauseMillis(bytes);
      mesh.swarm().schedule(pause, this::sendNext);
    }
  }

  /** Adjusts the throttle to the utilisation that the radio reports each minute. */
  void onUtilisationReport(double busyPercent, double sentPercent) {
    AirtimeThrottle before = throttle;
    throttle = throttle.adjust(busyPercent, sentPercent);
    if (!throttle.equals(before)) {
      mesh.cell().onPaceChanged(radio.node());
    }
  }

  void close() {
    frames.clear();
  }
}
