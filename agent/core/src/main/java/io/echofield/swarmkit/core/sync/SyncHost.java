package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import java.util.List;

/** The services that the engine uses from its node. */
public interface SyncHost {
  /**
   * Returns a beacon with this stamp and these digests.
   *
   * @param leasesMax number of leases that fit; those in the beacon are renewed
   */
  Message.Beacon beacon(
      LinkName link, Message.Stamp stamp, Digests digests, BeaconForm form, int leasesMax);

  /**
   * Sends a message over a link once this outcome's writes are durable.
   *
   * @param signed whether the frame has this node's signature
   * @return bytes of the frame
   */
  int send(LinkName link, Channel channel, int slot, Message message, boolean signed);

  /** Returns whether the node knows its own health yet. */
  boolean hasHealthReport();

  /** Returns whether the node holds a lease, which its beacons renew. */
  boolean holdsLeases();

  /**
   * Returns the traits that this node advertises on a link to other candidates for any-node tasks.
   */
  default List<Message.Beacon.Trait> traits(LinkName link) {
    return List.of();
  }

  /**
   * Returns whether a reachable peer is presumed alive, that is, there is no evidence of its
   * failure.
   */
  boolean isPresumedAlive(Author peer);

  /** Sets the subscription mode of a metered link. */
  void listen(LinkName link, Listening listening);

  /** Sets which retained tails an unmetered link subscribes to. */
  default void readTails(LinkName link, List<TailFilter> filters) {}

  /** Stores the number of a new session. */
  void saveSession(long session);

  /** Stores the cursor of a link. */
  void saveCursor(LinkName link, long arrival);

  /** The level of detail of a beacon. */
  enum BeaconForm {
    /** A full beacon including the rarely changing profile, for a LAN. */
    WITH_PROFILE,
    /** A full beacon without the profile, for a LAN. */
    FULL,
    /** A feed beacon, with reports on the peers and only a summary of this node. */
    FEED,
    /** Digests only. Used on radio links, and where the transport retains a full beacon. */
    DIGEST,
    /** Digests, leases and a short health report. Sent on radio links on a separate timer. */
    STATUS;

    /** Returns whether this is a full beacon, as sent on a LAN. */
    public boolean isFull() {
      return this == FULL || this == WITH_PROFILE;
    }
  }
}
