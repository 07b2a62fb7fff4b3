package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a stop has left undone. Not thread-safe. */
public final class StopResult {
  private final List<Remainder> notFitting = new ArrayList<>();
  private Optional<String> delay = Optional.empty();
  private long keptBytes;
  private Optional<String> keptReason = Optional.empty();
  private int damaged;

  /** The part of a shipment for which the carrier has no room. */
  public record Remainder(String title, String destination, long bytes) {}

  /** A call of a feature, which throws if it cannot answer yet. */
  interface FeatureCall<T> {
    T get() throws IOException;
  }

  /** Returns a feature's answer. If it has none yet, that delays only its own shipment. */
  <T> Optional<T> attempt(FeatureCall<T> call) {
    try {
      return Optional.of(call.get());
    } catch (IOException e) {
      delay = Optional.of(FileErrors.of(e));
      return Optional.empty();
    }
  }

  void addNotFitting(Remainder remainder) {
    notFitting.add(remainder);
  }

  void addKept(SignedParcel parcel) {
    keptBytes += Math.max(1, parcel.parcel().size());
  }

  void setDelay(String reason) {
    delay = Optional.of(reason);
  }

  void setKeptReason(String reason) {
    keptReason = Optional.of(reason);
  }

  /** Returns why parcels stay on the carrier, if their tasks and sources do not show that. */
  public Optional<String> keptReason() {
    return keptReason;
  }

  void addDamaged(int count) {
    damaged += count;
  }

  /** Returns why the work is not finished yet. */
  public Optional<String> delay() {
    return delay;
  }

  public List<Remainder> notFitting() {
    return List.copyOf(notFitting);
  }

  /** Returns how much stays on the carrier because this node cannot store it yet. */
  public long keptBytes() {
    return keptBytes;
  }

  /** Returns how many parcels for this node were damaged. Their origins send the data again. */
  public int damaged() {
    return damaged;
  }
}
