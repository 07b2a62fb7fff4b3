package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Listening;
import java.util.List;
import java.util.Optional;

/** A link that the node discovered itself, so that no configuration names it. */
public final class FoundLink implements Link {
  private final Link link;

  public FoundLink(Link link) {
    this.link = link;
  }

  @Override
  public LinkName name() {
    return link.name();
  }

  @Override
  public LinkLimits limits() {
    return link.limits();
  }

  @Override
  public void start(LinkHello hello, LinkEvents events) {
    link.start(hello, events);
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    return link.offer(outgoing);
  }

  @Override
  public void show(NodeId other, Bytes json) {
    link.show(other, json);
  }

  @Override
  public void listen(Listening listening) {
    link.listen(listening);
  }

  @Override
  public void clear(NodeId gone) {
    link.clear(gone);
  }

  @Override
  public void stop(long graceMillis) {
    link.stop(graceMillis);
  }

  @Override
  public void abandon() {
    link.abandon();
  }

  @Override
  public void suspend() {
    link.suspend();
  }

  @Override
  public void resume() {
    link.resume();
  }

  @Override
  public LinkStatus status() {
    return link.status().asFound();
  }

  @Override
  public Optional<String> denial() {
    return link.denial();
  }

  @Override
  public Optional<Airtime> airtime() {
    return link.airtime();
  }

  @Override
  public List<SetAside> setAside() {
    return link.setAside();
  }
}
