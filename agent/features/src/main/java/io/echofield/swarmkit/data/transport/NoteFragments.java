package io.echofield.swarmkit.data.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.wire.TransferMessage;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Splits notes into packets and joins them again (Y-11). They travel as the text of receipts, which
 * released gateways forward unchanged. Thread-safe.
 */
final class NoteFragments {
  /** Maximum number of incomplete notes. The oldest is dropped. */
  private static final int INCOMPLETE_MAX = 256;

  /** Maximum number of fragments, enough for the longest note at the smallest packet size. */
  private static final int FRAGMENTS_MAX = 32;

  @GuardedBy("this")
  private final Map<Key, SortedMap<Integer, String>> incomplete = BoundedMap.fifo(INCOMPLETE_MAX);

  private record Key(Author author, Bytes note, int count) {}

  /** Returns the messages that carry a note over a link with parts of this size. */
  static List<TransferMessage> split(Author from, Author to, Bytes note, int partBytesMax) {
    if (note.size() > PieceTransport.NOTE_BYTES_MAX) {
      throw new IllegalArgumentException("a note must not have " + note.size() + " bytes");
    }
    String text = note.base64Url();
    int length = Math.min(Body.REASON_BYTES_MAX, partBytesMax);
    int count = (text.length() + length - 1) / length;
    Bytes hash = Bytes.copyOf(SwarmHash.sha256().digest(note.toArray()));
    List<TransferMessage> messages = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String fragment = text.substring(i * length, Math.min(text.length(), (i + 1) * length));
      messages.add(
          StreamId.ofNote(hash, (count << 8) | i)
              .message(from, to, 0, new TransferMessage.Receipt(fragment)));
    }
    return messages;
  }

  /** Adds the fragment in a message, and returns the note that it completes. */
  synchronized Optional<Bytes> add(TransferMessage message, String fragment) {
    StreamId stream = StreamId.of(message);
    int count = (stream.number() >> 8) & 0xff;
    int index = stream.number() & 0xff;
    if (index >= count || count > FRAGMENTS_MAX) {
      return Optional.empty();
    }
    Key key = new Key(message.from(), stream.id(), count);
    SortedMap<Integer, String> fragments = incomplete.computeIfAbsent(key, _ -> new TreeMap<>());
    fragments.put(index, fragment);
    if (fragments.size() < count) {
      return Optional.empty();
    }
    incomplete.remove(key);
    try {
      return Optional.of(
              Bytes.copyOf(Base64.getUrlDecoder().decode(String.join("", fragments.values()))))
          .filter(note -> note.size() <= PieceTransport.NOTE_BYTES_MAX);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
