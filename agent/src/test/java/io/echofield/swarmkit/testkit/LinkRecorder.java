package io.echofield.swarmkit.testkit;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LinkEvents;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes down what a link tells. */
public final class LinkRecorder implements LinkEvents {
  private volatile boolean awaiting;

  /** One {@link LinkEvents#vanished} call. */
  public record Vanished(NodeId node, long session) {}

  private final List<String> states = new CopyOnWriteArrayList<>();
  private final LinkedBlockingQueue<Incoming> received = new LinkedBlockingQueue<>();
  private final AtomicInteger refusals = new AtomicInteger();
  private final List<Vanished> vanished = new CopyOnWriteArrayList<>();

  @Override
  public void up() {
    states.add("up");
  }

  @Override
  public void down(String reason) {
    states.add("down: " + reason);
  }

  @Override
  public boolean received(Incoming incoming) {
    return refusals.getAndUpdate(left -> Math.max(0, left - 1)) == 0 && received.add(incoming);
  }

  /** Has no room for the next ones. */
  public void refuse(int count) {
    refusals.set(count);
  }

  @Override
  public void vanished(NodeId node, long session) {
    vanished.add(new Vanished(node, session));
  }

  /** "up" and "down: reason", in order. */
  public List<String> states() {
    return List.copyOf(states);
  }

  public long ups() {
    return states.stream().filter("up"::equals).count();
  }

  /** All that was received so far, in order. */
  public List<Incoming> received() {
    return List.copyOf(received);
  }

  public List<Incoming> received(Channel channel) {
    return received.stream().filter(incoming -> incoming.channel() == channel).toList();
  }

  public List<Bytes> payloads(Channel channel) {
    return received(channel).stream().map(Incoming::payload).toList();
  }

  public List<Vanished> vanished() {
    return List.copyOf(vanished);
  }

  /** Forgets what was received. */
  public void clear() {
    received.clear();
  }

  /** From now on the node waits for enrolment messages. */
  public void awaitEnrolment() {
    awaiting = true;
  }

  @Override
  public boolean awaitsEnrolment() {
    return awaiting;
  }
}
