package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import java.util.List;
import java.util.Optional;

/**
 * The messages between nodes; fields and units as in {@code sync.proto}. Each message is useful on
 * its own.
 */
public sealed interface Message {
  /**
   * A sender's persistent session number and a counter within that session. Stamps are ordered: an
   * older beacon or HEADS message shows nothing of what its sender holds now. Requests are answered
   * whatever their age.
   */
  record Stamp(long session, long counter) implements Comparable<Stamp> {
    @Override
    public int compareTo(Stamp other) {
      int bySession = Long.compare(session, other.session);
      return bySession != 0 ? bySession : Long.compare(counter, other.counter);
    }
  }

  /**
   * Periodic message with a node's presence, digests, health and leases.
   *
   * @param liveOnly whether the sender holds only the live set
   * @param name the sender's name; empty on a radio link
   * @param publicKey the sender's key; empty if the roster has it
   * @param goodbye whether the sender is stopping
   * @param version the sender's software version (see {@link #isVersion}); empty on a radio link
   * @param relayedReports relayed reports of nodes that some receivers may not reach directly
   * @param linkUsage how the sender uses this link
   */
  record Beacon(
      Stamp stamp,
      Digests digests,
      long rosterVersion,
      long pauseVersion,
      boolean liveOnly,
      List<Lease> leases,
      Optional<HealthReport> health,
      String name,
      Bytes publicKey,
      boolean goodbye,
      String version,
      List<RelayedReport> relayedReports,
      Optional<NodeProfile> profile,
      LinkUsage linkUsage)
      implements Message {
    public static final int VERSION_CHARACTERS_MAX = 32;

    public Beacon {
      leases = List.copyOf(leases);
      relayedReports = List.copyOf(relayedReports);
    }

    /** Returns this beacon without its profile. */
    public Beacon withoutProfile() {
      return with(health, name, version);
    }

    /** Returns a copy whose relayed reports have only their worst readings. */
    public Beacon withShortestRelayedReports() {
      return new Beacon(
          stamp,
          digests,
          rosterVersion,
          pauseVersion,
          liveOnly,
          leases,
          health,
          name,
          publicKey,
          goodbye,
          version,
          relayedReports.stream().map(RelayedReport::shortest).toList(),
          profile,
          linkUsage);
    }

    /** Returns a copy of this beacon with the given link usage. */
    public Beacon with(LinkUsage newLinkUsage) {
      return new Beacon(
          stamp,
          digests,
          rosterVersion,
          pauseVersion,
          liveOnly,
          leases,
          health,
          name,
          publicKey,
          goodbye,
          version,
          relayedReports,
          profile,
          newLinkUsage);
    }

    /** Returns this beacon without its profile and with another health, name and version. */
    public Beacon with(Optional<HealthReport> newHealth, String newName, String newVersion) {
      return new Beacon(
          stamp,
          digests,
          rosterVersion,
          pauseVersion,
          liveOnly,
          leases,
          newHealth,
          newName,
          publicKey,
          goodbye,
          newVersion,
          relayedReports,
          Optional.empty(),
          linkUsage);
    }

    /** Returns whether a string is empty or a valid version: printable ASCII without spaces. */
    public static boolean isVersion(String text) {
      return text.length() <= VERSION_CHARACTERS_MAX
          && text.chars().allMatch(c -> c > ' ' && c <= '~');
    }

    /**
     * How a node uses a link. On a radio link, only the traits are sent.
     *
     * @param nextBeaconSeconds the maximum time until the sender's next beacon; 0 if unspecified
     */
    public record LinkUsage(int nextBeaconSeconds, FeedRole feedRole, List<Trait> traits) {
      public static final LinkUsage NONE = new LinkUsage(0, FeedRole.NONE, List.of());

      public LinkUsage {
        traits = traits.stream().sorted().distinct().toList();
      }

      public boolean has(Trait trait) {
        return traits.contains(trait);
      }
    }

    /**
     * Flags that a node announces in its beacons, mostly to coordinate claims on any-node tasks.
     */
    public enum Trait {
      /** The sender also has a fast link. Announced only on radio and metered links. */
      HAS_FAST_LINK(1),
      /** The sender is catching up on this link, so peers need not wait for its claims. */
      CATCHING_UP(2),
      /** The sender is forwarding a backlog that it has not received completely. */
      FORWARDS_BACKLOG(4),
      /** The sender sends receipts for claims even in a large group. */
      ANSWERS_CLAIMS(8),
      /** The sender knows of a floor. Without this flag, 0.4.0 reports the sender as a problem. */
      FOLLOWS_FLOOR(16),
      /** The sender's link is on a slow line. */
      SLOW_LINE(32),
      /** The sender reads the feed only because its line is slow; its traffic is free of charge. */
      FREE_LINE(64);

      private final int bit;

      Trait(int bit) {
        this.bit = bit;
      }

      /** Returns this flag's bit on the wire. */
      public int bit() {
        return bit;
      }
    }

    /** A node's role in the feed of a link. */
    public enum FeedRole {
      NONE,
      /** The node is able to send the feed. */
      CAN,
      /** The node sends the feed, or this message is a part of it. */
      SENDS,
      /** The node's link is metered, so it reads only the feed. */
      NEEDS,
      /** Like {@link #NEEDS}, but the node has received no feed message since its link came up. */
      BEGINS;

      /** Whether the sender reads only the feed. */
      public boolean readsFeed() {
        return this == NEEDS || this == BEGINS;
      }
    }

    /** A renewed lease; {@code task}: the key as a big-endian number. */
    public record Lease(long task, int term) {}

    /**
     * The newest beacon of another node, forwarded to peers that may not hear it.
     *
     * @param stamp the stamp of the relayed beacon
     * @param ageSeconds the estimated age of the relayed beacon
     * @param suspect a broker reported that the node's connection broke, and nothing came since
     */
    public record RelayedReport(
        Author author,
        Stamp stamp,
        long ageSeconds,
        String name,
        Optional<HealthReport> health,
        String version,
        boolean goodbye,
        boolean suspect,
        Distance distance) {
      /** Returns this report with the node's distance from the sender. */
      public RelayedReport withDistance(Distance from) {
        return new RelayedReport(
            author, stamp, ageSeconds, name, health, version, goodbye, suspect, from);
      }

      private RelayedReport shortest() {
        return new RelayedReport(
            author,
            stamp,
            ageSeconds,
            name,
            health.map(HealthReport::shortest),
            version,
            goodbye,
            suspect,
            distance);
      }
    }
  }

  /**
   * The heads of the sender's logs whose keys ({@link LogId#key}) lie in a range.
   *
   * @param items ascending by log, each once, all within the bounds
   * @param lower inclusive bound as a prefix of a key; empty: the beginning
   * @param upper exclusive bound as a prefix of a key; empty: the end
   * @param partial whether the sender may hold further logs in the range
   */
  record Heads(List<Heads.Item> items, Stamp stamp, Bytes lower, Bytes upper, boolean partial)
      implements Message {
    /**
     * Validates that the items are sorted and within the bounds.
     *
     * @throws IllegalArgumentException if the items do not ascend within the bounds
     */
    public Heads {
      items = List.copyOf(items);
      for (int i = 0; i < items.size(); i++) {
        boolean ascending = i == 0 || items.get(i - 1).log().compareTo(items.get(i).log()) < 0;
        if (!ascending || !covers(lower, upper, items.get(i).log())) {
          throw new IllegalArgumentException(
              "log head is out of order or out of bounds: " + items.get(i).log());
        }
      }
    }

    private static boolean covers(Bytes lower, Bytes upper, LogId log) {
      Bytes key = log.key();
      return key.compareTo(lower) >= 0 && (upper.isEmpty() || key.compareTo(upper) < 0);
    }

    /** A summary of the sender's entries in one log. */
    public record Item(LogId log, long maxSeq, long count, IdSum sum, long signedSeq) {}
  }

  /** A signature over the first entries of a log. */
  record HeadSigMessage(HeadSig headSig) implements Message {}

  /** Consecutive entries of one log, at least one. */
  record Delta(List<Entry> entries) implements Message {
    public Delta {
      entries = List.copyOf(entries);
    }
  }

  /** Arbitrary entries, from any logs. */
  record Entries(List<Entry> entries) implements Message {
    public Entries {
      entries = List.copyOf(entries);
    }
  }

  /**
   * A range summary, which describes a set as a sequence of adjacent key ranges.
   *
   * @param salt the salt of the fingerprints: the counter of the beacon that is answered
   * @param ranges ascending by their upper bounds; only the last may go to the end of the space
   */
  record Ranges(Space space, Stamp stamp, long salt, List<Range> ranges) implements Message {
    /**
     * Checks the order and the lengths of ids.
     *
     * @throws IllegalArgumentException if the bounds do not ascend or the IDs differ in length
     */
    public Ranges {
      ranges = List.copyOf(ranges);
      for (int i = 1; i < ranges.size(); i++) {
        Bytes before = ranges.get(i - 1).upper();
        Bytes upper = ranges.get(i).upper();
        if (before.isEmpty() || (!upper.isEmpty() && upper.compareTo(before) <= 0)) {
          throw new IllegalArgumentException(
              "ranges must be in ascending order but " + upper + " follows " + before);
        }
      }
      int idBytes = idBytes(ranges);
      if (!ranges.stream().allMatch(range -> range.content().hasIdLength(idBytes))) {
        throw new IllegalArgumentException("all IDs in a message must have the same length");
      }
    }

    /** Returns the bytes of each listed ID; 0 if none is listed. */
    public int idBytes() {
      return idBytes(ranges);
    }

    private static int idBytes(List<Range> ranges) {
      for (Range range : ranges) {
        if (range.content() instanceof Content.Items items && !items.ids().isEmpty()) {
          return items.ids().getFirst().size();
        }
      }
      return 0;
    }

    /** The sets that nodes reconcile, each with a digest. */
    public enum Space {
      HEADS(0),
      LIVE(1);

      private final int number;

      Space(int number) {
        this.number = number;
      }

      /** Returns the number that identifies this set in fingerprint computations. */
      public int number() {
        return number;
      }
    }

    /**
     * One range of a summary. {@code upper} is its exclusive bound as a key prefix; empty means the
     * end of the space.
     */
    public record Range(Bytes upper, Content content) {}

    /** A description of the sender's entries in a range. */
    public sealed interface Content {
      /** Returns whether every listed ID has this length; true if none is listed. */
      default boolean hasIdLength(int bytes) {
        return true;
      }

      /** The range is not described in this message. */
      record Skip() implements Content {}

      /** The sender holds nothing in the range and wants all of it. */
      record Empty() implements Content {}

      /** A 64-bit fingerprint of the sum and count of the range's items. */
      record Fingerprint(long bits) implements Content {}

      /** IDs of the entries in the range, all of one length. */
      record Items(List<Bytes> ids) implements Content {
        public Items {
          ids = List.copyOf(ids);
        }

        @Override
        public boolean hasIdLength(int bytes) {
          return ids.stream().allMatch(id -> id.size() == bytes);
        }
      }
    }
  }

  /** Requests entries and head signatures. */
  record Want(Stamp stamp, List<LogRange> logs, List<Want.Item> items, List<LogId> headSigs)
      implements Message {
    public Want {
      logs = List.copyOf(logs);
      items = List.copyOf(items);
      headSigs = List.copyOf(headSigs);
    }

    /**
     * A part of a log with all branches; both ends inclusive, {@code to} 2^32 - 1 means the end.
     */
    public record LogRange(LogId log, long from, long to) {}

    /** Requests an entry by ID prefix, starting at a byte offset. */
    public record Item(Bytes id, int offset) {}
  }

  /**
   * A fragment of an entry that is larger than a frame; {@code id}: the first 8 bytes of its ID.
   */
  record Frag(Bytes id, int total, int offset, Bytes bytes) implements Message {}

  /** Heads and head signatures in one frame, for a retained topic. */
  record Head(Heads heads, List<HeadSig> signatures) implements Message {
    public Head {
      signatures = List.copyOf(signatures);
    }
  }
}
