package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.TransferMessage.Compression;
import io.echofield.swarmkit.wire.TransferMessage.Form;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Decides which parts travel compressed (Y-35). Unless a link on the way is metered or slow,
 * compression gets a quarter of one core, so it never limits a fast line. Thread-safe.
 */
final class PartPacker {
  private static final int CORE_DIVISOR = 4;

  /** How far compression may run ahead of its share. */
  private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final int SAMPLES = 512;

  /** So many samples of random bytes have 221 different values, with a standard deviation of 5. */
  private static final int RANDOM_VALUES_MIN = 200;

  private final LongSupplier clock;

  /** The time by which the share has paid for all compression so far. */
  private final AtomicLong paidNanos;

  PartPacker(LongSupplier clock) {
    this.clock = clock;
    this.paidNanos = new AtomicLong(clock.getAsLong());
  }

  Part pack(Request request, long offset, Bytes bytes) {
    if (request.compression() == Compression.UNSUPPORTED) {
      return new Part(request.round(), offset, bytes);
    }
    Part plain = new Part(request.round(), offset, bytes, Form.PLAIN);
    long start = clock.getAsLong();
    if (looksRandom(bytes)) {
      return plain;
    } else if (request.compression() == Compression.ALWAYS) {
      return plain.deflated();
    } else if (paidNanos.get() - start > BURST_NANOS) {
      return plain;
    }
    Part packed = plain.deflated();
    long cost = CORE_DIVISOR * (clock.getAsLong() - start);
    paidNanos.updateAndGet(paid -> Math.max(paid, start) + cost);
    return packed;
  }

  /** Trying to compress a picture would take more CPU time than all other work on it. */
  private static boolean looksRandom(Bytes bytes) {
    BitSet values = new BitSet(256);
    // An odd step meets every byte of a number with 2, 4 or 8.
    int step = (bytes.size() / SAMPLES - 1) | 1;
    for (int i = 0; step > 0 && i < SAMPLES; i++) {
      values.set(bytes.at(i * step) & 0xff);
    }
    return values.cardinality() >= RANDOM_VALUES_MIN;
  }
}
