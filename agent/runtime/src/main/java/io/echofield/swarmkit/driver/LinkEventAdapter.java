package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.wire.EnrolWire;
import io.echofield.swarmkit.wire.FrameCipher;
import io.echofield.swarmkit.wire.HealthJson;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** Turns the events of a link into items of the inbox. Thread-safe. */
final class LinkEventAdapter implements LinkEvents {
  private final Link link;
  private final Inbox inbox;
  private final Enrolment enrolment;
  private final SortedMap<LinkName, LinkLimits> linksUp;
  private final FrameInterceptor interceptor;

  /**
   * Creates an instance.
   *
   * @param linksUp the links that are up; confined to the driver thread
   */
  LinkEventAdapter(
      Link link,
      Inbox inbox,
      Enrolment enrolment,
      SortedMap<LinkName, LinkLimits> linksUp,
      FrameInterceptor interceptor) {
    this.link = link;
    this.inbox = inbox;
    this.enrolment = enrolment;
    this.linksUp = linksUp;
    this.interceptor = interceptor;
  }

  @Override
  public void up() {
    LinkLimits limits = link.limits();
    inbox.putAfterFrames(loop -> {
      linksUp.put(link.name(), limits);
      loop.apply(now -> new Event.LinkUp(now, link.name(), limits));
    });
  }

  @Override
  public void paced() {
    LinkLimits limits = link.limits();
    inbox.putAfterFrames(loop -> {
      linksUp.replace(link.name(), limits);
      loop.apply(now -> new Event.LinkPaced(now, link.name(), limits));
    });
  }

  @Override
  public void down(String reason) {
    inbox.putAfterFrames(loop -> {
      linksUp.remove(link.name());
      loop.apply(now -> new Event.LinkDown(now, link.name(), reason, true));
    });
  }

  @Override
  public boolean received(Incoming incoming) {
    if (incoming.channel() == Channel.SYNC && EnrolWire.isEnrolment(incoming.payload())) {
      enrolment.onMessage(link.name(), incoming.payload());
      // Wake the loop, so that the after-commit hooks see what the message changed.
      return inbox.offerFrame(loop -> {}, 0);
    }
    interceptor.onFrame(link.name(), incoming);
    if (FrameCipher.isTransfer(incoming.payload())) {
      return true;
    }
    return offer(
        now ->
            new Event.FrameReceived(
                now,
                link.name(),
                incoming.channel(),
                incoming.writer(),
                incoming.retained(),
                incoming.payload()),
        incoming.payload().size());
  }

  @Override
  public boolean awaitsEnrolment() {
    return enrolment.isAwaitingMessage();
  }

  @Override
  public void vanished(NodeId peer, long session) {
    // Anyone can publish a will, so this event is subject to the frame limit. Dropping it is
    // harmless because it is only a hint.
    var _ = offer(now -> new Event.PeerVanished(now, link.name(), peer, session), 0);
  }

  @Override
  public void returned(NodeId peer, long session) {
    // If this is dropped, the peer's next beacon has the same effect.
    var _ = offer(now -> new Event.PeerReturned(now, link.name(), peer, session), 0);
  }

  @Override
  public void published(NodeId node, boolean retained, Bytes health) {
    Optional<HealthDocument> document = HealthJson.document(node, health);
    if (document.isPresent() || health.isEmpty()) {
      var _ =
          offer(
              now -> new Event.HealthDocumentReceived(now, link.name(), node, document, retained),
              health.size());
    }
  }

  /** Queues an event for the core; returns false if too many frames wait. */
  private boolean offer(Function<Now, Event> event, int bytes) {
    return inbox.offerFrame(loop -> loop.apply(event), bytes);
  }
}
