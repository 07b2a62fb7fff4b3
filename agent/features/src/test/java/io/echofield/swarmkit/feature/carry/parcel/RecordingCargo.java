package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Settling;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A cargo that sends fixed ranges to one member, and records what it gets. */
public final class RecordingCargo implements Cargo {
  public final List<Bytes> received = new ArrayList<>();
  private final List<Shipment> shipments = new ArrayList<>();
  public int damaged;
  String kind = "test";
  Bytes details = Bytes.EMPTY;
  Settling settling = Settling.NONE;
  boolean continuous;
  public Function<Parcel, Need> needs = parcel -> Need.NOW;

  /** Runs before a parcel is stored, and may refuse it. */
  StopResult.FeatureCall<Boolean> stores = () -> true;

  public RecordingCargo(SimulatedMember owner) {
    owner.cargoes.add(this);
  }

  /** Lets a member send a status under any name. */
  public static void sendStatus(SimulatedMember from, Shipment.Heading heading, Bytes status) {
    new RecordingCargo(from).shipments.add(Shipment.ofStatus(heading, status));
  }

  public static Shipment.Heading heading(SimulatedMember to, String name) {
    return new Shipment.Heading(to.author(), "test/" + name, name, Optional.empty(), "");
  }

  /** Returns a text that differs for each number. */
  public static Bytes text(int number, int size) {
    return Bytes.copyOf(
        ("SECRET-" + number).repeat(size / 8 + 1).getBytes(StandardCharsets.UTF_8), 0, size);
  }

  public void send(SimulatedMember to, List<Bytes> ranges) {
    send(to, "pictures", ranges);
  }

  void send(SimulatedMember to, String name, List<Bytes> ranges) {
    shipments.add(
        new Shipment() {
          @Override
          public Shipment.Heading heading() {
            return new Shipment.Heading(to.author(), kind + "/" + name, name, Optional.empty(), "");
          }

          @Override
          public long revision() {
            return 0;
          }

          @Override
          public Settling settling(Optional<Settling> earlier) {
            return settling;
          }

          @Override
          public boolean isContinuous() {
            return continuous;
          }

          @Override
          public long waitingBytes() {
            return ranges.stream().mapToLong(Bytes::size).sum();
          }

          @Override
          public Optional<Shipment.Packed> pack(long start, int bytesMax) throws IOException {
            return start < ranges.size()
                ? Optional.of(
                    Shipment.Packed.of(start, start + 1, details, ranges.get((int) start)))
                : Optional.empty();
          }
        });
  }

  @Override
  public String kind() {
    return kind;
  }

  @Override
  public List<Shipment> shipments() {
    return shipments;
  }

  @Override
  public void refresh() {}

  @Override
  public List<Parcel> obsolete(List<Parcel> parcels) {
    return List.of();
  }

  @Override
  public Need need(Parcel parcel) {
    return needs.apply(parcel);
  }

  @Override
  public boolean unload(Parcel parcel, Manifest.Content content) throws IOException {
    return stores.get() && received.add(content.read(0, parcel.size()));
  }

  @Override
  public void onDamaged(Parcel parcel) {
    damaged++;
  }
}
