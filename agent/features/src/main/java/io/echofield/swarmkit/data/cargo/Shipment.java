package io.echofield.swarmkit.data.cargo;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.data.io.Manifest;
import java.io.IOException;
import java.util.Optional;

/**
 * Data for one member, which carriers take in consecutive ranges. The feature chooses the unit,
 * such as bytes or pieces. Each carrier gets all that is unconfirmed, the oldest first, so none
 * depends on another.
 *
 * <p>Methods that may block throw an IOException, with the same meaning as in {@link Cargo}.
 */
public interface Shipment {
  /**
   * Says where a shipment goes.
   *
   * @param name the {@link Cargo#kind}, a slash, and a name that is unique for the destination
   * @param title what users call it
   * @param task the task whose end makes it useless
   * @param via the name of a van that shall take it even if it has never met the destination;
   *     usually empty
   */
  record Heading(
      Author destination, String name, String title, Optional<TaskView> task, String via) {
    public Heading withName(String other) {
      return new Heading(destination, other, title, task, via);
    }
  }

  /**
   * A range, ready to be loaded. Its content is read on another thread, and {@code details} has at
   * most 512 bytes.
   */
  record Packed(long start, long end, Bytes details, Manifest manifest, Manifest.Content content) {
    public static Packed of(long start, long end, Bytes details, Bytes content) throws IOException {
      return new Packed(
          start,
          end,
          details,
          Manifest.of(content.size(), Manifest.readable(content)),
          Manifest.readable(content));
    }
  }

  /** Returns a shipment that consists of nothing but a status. */
  static Shipment ofStatus(Heading heading, Bytes status) {
    return new Shipment() {
      @Override
      public Heading heading() {
        return heading;
      }

      @Override
      public long revision() {
        return status.hashCode();
      }

      @Override
      public Optional<Bytes> status() {
        return Optional.of(status);
      }
    };
  }

  Heading heading();

  /** Returns a number that changes whenever there may be something new to load. */
  long revision();

  /** Whether new data keeps appearing. Such shipments come last, and take turns. */
  default boolean isContinuous() {
    return false;
  }

  /** Estimates the bytes that the destination has not confirmed. */
  default long waitingBytes() {
    return 0;
  }

  /**
   * Returns a short message, such as a report or a receipt, which replaces the earlier one on a
   * carrier.
   */
  default Optional<Bytes> status() throws IOException {
    return Optional.empty();
  }

  /** Whether the status depends on what the carrier has taken, and must be renewed after that. */
  default boolean describesLoad() {
    return false;
  }

  /** Begins a wait for the data that is settling now, or continues an earlier wait. */
  default Settling settling(Optional<Settling> earlier) throws IOException {
    return Settling.NONE;
  }

  /** Returns where the unconfirmed data begins. */
  default long start() throws IOException {
    return 0;
  }

  /**
   * Returns the range from {@code start} on, within {@code bytesMax} if possible; empty if no more
   * is ready.
   */
  default Optional<Packed> pack(long start, int bytesMax) throws IOException {
    return Optional.empty();
  }

  /** Returns what tells the destination that the content of a range has changed or is gone. */
  default Optional<Packed> substitute(Packed lost) throws IOException {
    return Optional.empty();
  }
}
