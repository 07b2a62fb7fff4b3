package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SyncHost;
import java.util.List;

/** Redirects all messages of a session to {@link Channel#FEED} of its link. Stores no cursor. */
final class FeedHost implements SyncHost {
  private final SyncHost host;

  FeedHost(SyncHost host) {
    this.host = host;
  }

  @Override
  public Message.Beacon beacon(
      LinkName link, Message.Stamp stamp, Digests digests, BeaconForm form, int leasesMax) {
    return host.beacon(link, stamp, digests, form.isFull() ? BeaconForm.FEED : form, leasesMax);
  }

  @Override
  public int send(LinkName link, Channel channel, int slot, Message message, boolean signed) {
    return host.send(link, Channel.FEED, 0, message, signed);
  }

  @Override
  public boolean hasHealthReport() {
    return host.hasHealthReport();
  }

  @Override
  public boolean holdsLeases() {
    return host.holdsLeases();
  }

  @Override
  public List<Message.Beacon.Trait> traits(LinkName link) {
    return host.traits(link).stream()
        .filter(Message.Beacon.Trait.FORWARDS_BACKLOG::equals)
        .toList();
  }

  @Override
  public boolean isPresumedAlive(Author peer) {
    return host.isPresumedAlive(peer);
  }

  @Override
  public void listen(LinkName link, Listening listening) {
    throw new IllegalStateException("a feed session cannot subscribe");
  }

  @Override
  public void saveSession(long session) {
    host.saveSession(session);
  }

  @Override
  public void saveCursor(LinkName link, long arrival) {
    // No cursor is stored: feed readers confirm entries through their digests, and reconcile after
    // reconnecting.
  }
}
