package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.HeadsIndex;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.SyncSettings;
import io.echofield.swarmkit.core.sync.peers.ConfirmedEntries;
import io.echofield.swarmkit.lab.swarm.MemoryStore;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.wire.FrameWire;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Links of a node with an empty ledger, for tests of one link's duties. */
public final class LinkSessions {
  private static final LinkLimits LAN = new LinkLimits(65_536, true, 262_144);

  /** A LAN that retains nothing, with the largest frames. */
  static final LinkLimits KEEPS_NOTHING =
      new LinkLimits(FrameCodec.FRAME_BYTES_MAX, false, 262_144);

  private LinkSessions() {}

  /** Returns a LAN link that is up and has no peer. */
  public static LinkSession alone() {
    return alone(LAN);
  }

  /** Returns a LAN link that is up and has so many pending entries. */
  static LinkSession owing(long entries) {
    return alone(LAN, entries);
  }

  /** Returns a link that is up and has no peer. */
  public static LinkSession alone(LinkLimits limits) {
    return alone(limits, 0);
  }

  private static LinkSession alone(LinkLimits limits, long arrivals) {
    SwarmParts parts = new SwarmParts();
    ToyKeys self = ToyKeys.of("self");
    RosterState roster = new RosterState(parts.hash(), ToyKeys.VERIFIER, Optional.empty(), self);
    Ledger ledger =
        new Ledger(
            parts.hash(),
            roster,
            new MemoryStore().reader(),
            List.of(),
            LiveDigest.EMPTY,
            arrivals,
            Floor.NONE);
    FrameCodec frames =
        new FrameWire(parts.hash(), Bytes.copyOf(new byte[32]), self.author(), parts.codec());
    SyncContext context =
        new SyncContext(
            self.author(),
            parts.hash(),
            ledger,
            new HeadsIndex(self.author(), ledger),
            frames,
            new SplittableRandom(1),
            new SyncSettings(15_000, 60_000, false, false),
            new Mute(),
            new Sessions(1, new Mute()),
            new ConfirmedEntries());
    LinkSession link = new LinkSession(new LinkName("lan"), 0, context);
    link.linkUp(limits, 0);
    return link;
  }

  /** Sends nothing. */
  private static final class Mute implements SyncHost {
    @Override
    public Message.Beacon beacon(
        LinkName link, Message.Stamp stamp, Digests digests, BeaconForm form, int leasesMax) {
      throw new IllegalStateException("nobody pumps this link");
    }

    @Override
    public int send(LinkName link, Channel channel, int slot, Message message, boolean signed) {
      throw new IllegalStateException("nobody pumps this link");
    }

    @Override
    public boolean hasHealthReport() {
      return true;
    }

    @Override
    public boolean holdsLeases() {
      return false;
    }

    @Override
    public boolean isPresumedAlive(Author peer) {
      return true;
    }

    @Override
    public void listen(LinkName link, Listening listening) {}

    @Override
    public void saveSession(long session) {
      throw new IllegalStateException("there is no other life");
    }

    @Override
    public void saveCursor(LinkName link, long arrival) {
      throw new IllegalStateException("nobody shows anything");
    }
  }
}
