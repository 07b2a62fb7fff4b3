package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.wire.EnrolWire;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A link that is up immediately and refuses nothing. */
final class OrderedLink implements Link {
  static final LinkName WIRE = new LinkName("wire");

  private final List<String> order;
  private final List<Bytes> enrolments;

  /** Adds what happens to {@code order}, and the sent enrolment messages to {@code enrolments}. */
  OrderedLink(List<String> order, List<Bytes> enrolments) {
    this.order = order;
    this.enrolments = enrolments;
  }

  @Override
  public LinkName name() {
    return WIRE;
  }

  @Override
  public LinkLimits limits() {
    return new LinkLimits(48_000, true, 1_000_000);
  }

  @Override
  public void start(LinkHello hello, LinkEvents events) {
    var _ = CompletableFuture.runAsync(events::up);
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    order.add("send");
    if (EnrolWire.isEnrolment(outgoing.payload())) {
      enrolments.add(outgoing.payload());
    }
    return true;
  }

  @Override
  public void stop(long graceMillis) {
    order.add("link stopped");
  }

  @Override
  public void abandon() {
    order.add("link abandoned");
  }

  @Override
  public LinkStatus status() {
    return new LinkStatus(name(), "test", "", LinkStatus.State.UP, "", "", 0, 0, 0, 0, 0, 0);
  }
}
