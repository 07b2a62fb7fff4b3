package io.echofield.swarmkit.feature.carry.parcel;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.carry.drive.SimulatedDrive;
import io.echofield.swarmkit.feature.carry.van.SimulatedVan;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.wire.carry.CarryNote;
import io.echofield.swarmkit.wire.carry.VanAnswer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged files, labels and notes are refused, and never become data. */
@Campaign
@Needs.Time
@Gate
class ParcelFuzzTest {
  private static final List<Bytes> RANGES =
      List.of(RecordingCargo.text(1, 20), RecordingCargo.text(2, 1_600));

  @TempDir Path folder;
  private SimulatedMember base;
  private SimulatedMember station;
  private SimulatedVan van;

  @BeforeEach
  void loadVan() throws IOException {
    base = new SimulatedMember(folder, "base");
    station = new SimulatedMember(folder, "station");
    SimulatedMember.introduce(List.of(base, station));
    new RecordingCargo(station).send(base, RANGES);
    van = new SimulatedVan(folder, "van", () -> 0);
    van.visit(station);
  }

  @ParameterizedTest(name = "drive {0}")
  @ValueSource(booleans = {true, false})
  void files(boolean isDrive) throws IOException {
    SimulatedCarrier carrier = isDrive ? new SimulatedDrive(folder.resolve("drive")) : van;
    RecordingCargo atBase = new RecordingCargo(base);
    carrier.visit(station);
    Map<String, byte[]> intact = new TreeMap<>();
    for (String file : carrier.files()) {
      intact.put(file, carrier.read(file));
    }
    intact.forEach((file, sample) ->
        Fuzzer.test(
            new Fuzzer.Target(
                "parcel file",
                List.of(sample),
                Fuzzer.NoRefusal.class,
                input -> {
                  carrier.write(file, input);
                  carrier.onFilesChanged();
                  carrier.visit(base);
                  assertThat(carrier.files()).isEmpty();
                }),
            Fuzzer.cases() / 4));
    assertThat(atBase.received).hasSameElementsAs(RANGES);
  }

  @Test
  void labels() {
    List<SignedParcel> parcels = van.store.all();
    for (SignedParcel real : parcels) {
      Fuzzer.test(
          new Fuzzer.Target(
              "label",
              List.of(real.stored().getLabel().toByteArray()),
              Fuzzer.NoRefusal.class,
              input ->
                  SignedParcel.read(
                          real.stored().toBuilder().setLabel(ByteString.copyFrom(input)).build())
                      .ifPresent(parcel -> {
                        assertThat(parcel.parcel().size())
                            .isBetween(0, SignedParcel.CONTENT_BYTES_MAX);
                        assertThat(base.signer.isSignedBy(station.member, parcel))
                            .isEqualTo(parcel.equals(real));
                      })));
    }
  }

  @Test
  void requests() throws IOException {
    List<byte[]> samples =
        van.requests.stream()
            .map(note -> note.toBuilder().setSerial(1).build().toByteArray())
            .toList();
    List<SignedParcel> before = van.store.all();
    van.arriveAt(station).close();
    Fuzzer.test(
        new Fuzzer.Target(
            "request",
            samples,
            InvalidProtocolBufferException.class,
            input -> {
              if (input.length <= PieceTransport.NOTE_BYTES_MAX) {
                van.request(CarryNote.parseFrom(input));
              }
            }));
    assertThat(van.store.all()).isEqualTo(before);
  }

  @Test
  void answers() throws IOException {
    RecordingCargo atBase = new RecordingCargo(base);
    FileStep reload = van.recordForReplay();
    VanAnswer sample =
        VanAnswer.newBuilder()
            .setRoomBytes(1_000)
            .addAllParcels(van.store.all().stream().map(SignedParcel::stored).toList())
            .build();
    Fuzzer.test(
        new Fuzzer.Target(
            "answer",
            List.of(sample.toByteArray()),
            InvalidProtocolBufferException.class,
            input -> {
              VanAnswer answer = VanAnswer.parseFrom(input);
              van.tampering =
                  note ->
                      note.toBuilder()
                          .setAnswer(answer.toBuilder().setResult(note.getAnswer().getResult()))
                          .build();
              reload.run();
              van.visit(base);
            }));
    assertThat(atBase.received).hasSameElementsAs(RANGES);
  }
}
