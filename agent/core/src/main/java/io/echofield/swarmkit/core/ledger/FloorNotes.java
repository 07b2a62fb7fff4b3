package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Writes and reads the notes that replicate a floor (O-3). They belong to no task. They form a hash
 * chain: the head, signed by the authority, contains the hash of the first part, and each part
 * contains the hash of the next. Has no side effects.
 */
public final class FloorNotes {
  /** The task key under which the head notes of all floors are written. */
  public static final TaskKey HEADS_KEY = new TaskKey(Bytes.ofHex("0000000000000001"));

  /** Maximum number of parts per floor (2 MB). All parts are written in one event. */
  public static final int PARTS_MAX = 6_000;

  static final int HASH_BYTES = 16;

  private static final String PREFIX = "floor ";

  /**
   * Payload size of one part. With the next part's hash, it fills a note when encoded in Base64.
   */
  private static final int PART_BYTES = 360;

  private static final int SIGNED_BYTES = 2 * Integer.BYTES + Long.BYTES + HASH_BYTES;
  private static final int SIGNATURE_BYTES = 64;

  private FloorNotes() {}

  /** A note and the task key under which it is written. */
  public record Note(TaskKey key, String text) {}

  /**
   * The signed header of a floor.
   *
   * @param time no entry with a later timestamp is covered
   * @param firstPartHash the hash of the first part
   */
  record Head(long number, long parts, HybridTime time, Bytes firstPartHash) {}

  /** Returns the number of notes that a floor needs, excluding its head note. */
  public static int parts(Floor floor) {
    return (floor.encode().size() + PART_BYTES - 1) / PART_BYTES;
  }

  /** Returns the notes in the order in which they are written: the parts, then the head. */
  public static List<Note> write(Floor floor, SwarmHash hash, Signer authority) {
    Bytes all = floor.encode();
    Deque<Note> notes = new ArrayDeque<>();
    Bytes next = Bytes.copyOf(new byte[HASH_BYTES]);
    for (int from = (all.size() - 1) / PART_BYTES * PART_BYTES; from >= 0; from -= PART_BYTES) {
      Bytes part = next.concat(all.slice(from, Math.min(all.size(), from + PART_BYTES)));
      next = hash(part, hash);
      notes.addFirst(note(key(next), part));
    }
    ByteBuffer head = ByteBuffer.allocate(SIGNED_BYTES);
    head.putInt((int) floor.number()).putInt(notes.size()).putLong(floor.time().bits());
    Bytes signed = Bytes.copyOf(head.put(next.toArray()).array());
    notes.addLast(note(HEADS_KEY, signed.concat(authority.sign(hash.floorSignInput(signed)))));
    return List.copyOf(notes);
  }

  private static Note note(TaskKey key, Bytes content) {
    return new Note(key, PREFIX + content.base64Url());
  }

  /** Whether an entry looks like the head note or a part of a floor. */
  public static boolean isFloorNote(Entry entry) {
    return entry.body() instanceof Body.Note note && note.text().startsWith(PREFIX);
  }

  /** Parses a floor's head note; empty unless the authority signed it. */
  static Optional<Head> readHead(Entry entry, SwarmHash hash, RosterState roster) {
    return content(entry)
        .filter(all -> all.size() == SIGNED_BYTES + SIGNATURE_BYTES && all.longAt(8) >>> 48 == 0)
        .filter(all ->
            roster.isSignedByAuthority(
                hash.floorSignInput(all.slice(0, SIGNED_BYTES)),
                all.slice(SIGNED_BYTES, all.size())))
        .map(all ->
            new Head(
                Integer.toUnsignedLong(all.intAt(0)),
                Integer.toUnsignedLong(all.intAt(4)),
                new HybridTime(all.longAt(8)),
                all.slice(SIGNED_BYTES - HASH_BYTES, SIGNED_BYTES)));
  }

  /**
   * Parses one part of a floor. Returns the next part's hash followed by the payload; empty if the
   * part's own hash is not {@code wanted}.
   */
  static Optional<Bytes> readPart(Entry entry, Bytes wanted, SwarmHash hash) {
    return content(entry).filter(all -> all.size() > HASH_BYTES && hash(all, hash).equals(wanted));
  }

  static TaskKey key(Bytes partHash) {
    return new TaskKey(partHash.slice(0, TaskKey.BYTES));
  }

  private static Bytes hash(Bytes part, SwarmHash hash) {
    return hash.floorPart(part).slice(0, HASH_BYTES);
  }

  private static Optional<Bytes> content(Entry entry) {
    if (!isFloorNote(entry)) {
      return Optional.empty();
    }
    String encoded = ((Body.Note) entry.body()).text().substring(PREFIX.length());
    try {
      return Optional.of(Bytes.copyOf(Base64.getUrlDecoder().decode(encoded)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
