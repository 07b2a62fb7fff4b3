package io.echofield.swarmkit.link.drop;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.drop.FileNames.RetainedSlot;
import io.echofield.swarmkit.wire.FrameCipher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Payloads that wait to be written: frames in order, and the newest payload of each retained slot.
 * Holds at most {@value #FRAMES_MAX} payloads and {@value #BYTES_MAX} bytes, and accepts no more.
 * Thread-safe.
 */
final class PendingPayloads {
  static final int FRAMES_MAX = 4_096;
  static final int BYTES_MAX = 2 * 1024 * 1024;

  @GuardedBy("this")
  private final List<FrameFile.Frame> frames = new ArrayList<>();

  @GuardedBy("this")
  private final Map<RetainedSlot, Bytes> retainedBySlot = new LinkedHashMap<>();

  private long bytes;

  synchronized boolean offer(FrameFile.Frame frame) {
    if (!fits(frame.payload(), 0)) {
      return false;
    }
    bytes += frame.payload().size();
    return frames.add(frame);
  }

  synchronized boolean offer(RetainedSlot slot, Bytes payload) {
    Bytes older = retainedBySlot.getOrDefault(slot, Bytes.EMPTY);
    if (!fits(payload, older.size())) {
      return false;
    }
    bytes += payload.size() - older.size();
    retainedBySlot.put(slot, payload);
    return true;
  }

  /** Returns the next frames that fit into one file, without removing them. */
  synchronized List<FrameFile.Frame> nextBatch() {
    int size = FrameFile.MAGIC_BYTES;
    int count = 0;
    for (FrameFile.Frame frame : frames) {
      size += frame.fileBytes();
      if (size > FrameFile.FILE_BYTES_MAX) {
        break;
      }
      count++;
    }
    return List.copyOf(frames.subList(0, count));
  }

  /** Removes the first frames after they were written. */
  synchronized void markWritten(List<FrameFile.Frame> batch) {
    batch.forEach(frame -> bytes -= frame.payload().size());
    frames.subList(0, batch.size()).clear();
  }

  synchronized Map<RetainedSlot, Bytes> retainedPayloads() {
    return new LinkedHashMap<>(retainedBySlot);
  }

  /** Removes a payload after it was written, unless a newer one has replaced it. */
  synchronized void markWritten(RetainedSlot slot, Bytes payload) {
    if (retainedBySlot.remove(slot, payload)) {
      bytes -= payload.size();
    }
  }

  /** Drops the frames because the folder is gone. The node resends what no peer has confirmed. */
  synchronized int dropFrames() {
    int count = frames.size();
    frames.forEach(frame -> bytes -= frame.payload().size());
    frames.clear();
    return count;
  }

  /** Drops the frames that are not encrypted. */
  synchronized void dropPlainFrames() {
    List<FrameFile.Frame> plain =
        frames.stream().filter(frame -> !FrameCipher.isEncrypted(frame.payload())).toList();
    plain.forEach(frame -> bytes -= frame.payload().size());
    frames.removeAll(plain);
  }

  @GuardedBy("this")
  private boolean fits(Bytes payload, int freedBytes) {
    return frames.size() + retainedBySlot.size() < FRAMES_MAX
        && bytes - freedBytes + payload.size() <= BYTES_MAX;
  }
}
