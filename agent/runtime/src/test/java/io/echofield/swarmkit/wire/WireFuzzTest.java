package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Damaged frames, entries, bundles, journal records, enrolment messages and health documents. */
@Campaign
class WireFuzzTest {
  private static final int SAMPLES = 60;
  private static final int MAC_BYTES = 9;

  static Stream<Target> parsers() throws IOException {
    RandomLedger ledger = new RandomLedger(1, GoldenVectors.ENTRIES, GoldenVectors.KEYS);
    RandomMessages messages = new RandomMessages(ledger);
    WriteCodecTest.Source batches = new WriteCodecTest.Source(1, GoldenVectors.ENTRIES);
    return Stream.of(
        target(
            "a frame with a valid MAC",
            () -> covered(GoldenVectors.FRAMES.encode(messages.message(), Optional.empty())),
            bytes -> GoldenVectors.FRAMES.decode(FrameCodecTest.withMac(bytes))),
        target(
            "a compressed frame with a valid MAC",
            () -> {
              Message run = new Message.Delta(ledger.run(5));
              return covered(GoldenVectors.FRAMES.compressing().encode(run, Optional.empty()));
            },
            bytes -> GoldenVectors.FRAMES.decode(FrameCodecTest.withMac(bytes))),
        target("an entry", () -> ledger.entry().canonical(), GoldenVectors.ENTRIES::decode),
        target(
            "a journal record",
            () -> GoldenVectors.WRITES.encode(batches.writes()),
            GoldenVectors.WRITES::decode),
        target(
            "a health document",
            () -> HealthJson.report(new NodeId("a"), messages.report(), 7, ""),
            bytes -> {
              HealthJson.offlineHint(bytes);
              HealthJson.via(bytes);
            }),
        new Target("a bundle", List.of(bundle(ledger)), NoRefusal.class, WireFuzzTest::read),
        new Target(
            "an enrolment message",
            EnrolWireTest.messages().map(EnrolWire::encode).map(Bytes::toArray).toList(),
            NoRefusal.class,
            input -> {
              EnrolWire.decode(Bytes.copyOf(input));
              EnrolWire.decodeJoinDetails(Bytes.copyOf(input));
              EnrolWire.decodeGrant(Bytes.copyOf(input));
            }),
        new Target(
            "a request to join",
            List.of(EnrolWire.encode(wish()).toArray()),
            NoRefusal.class,
            input -> EnrolWire.decodeJoinDetails(Bytes.copyOf(input))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("parsers")
  void damagedInputIsReadOrRefused(Target target) {
    Fuzzer.test(target);
  }

  /** What reads bytes. */
  private interface Reader {
    void read(Bytes bytes);
  }

  private static Target target(String name, Supplier<Bytes> sample, Reader reader) {
    List<byte[]> samples = Stream.generate(sample).limit(SAMPLES).map(Bytes::toArray).toList();
    return new Target(name, samples, NoRefusal.class, input -> reader.read(Bytes.copyOf(input)));
  }

  private static Bytes covered(Bytes frame) {
    return frame.slice(0, frame.size() - MAC_BYTES);
  }

  private static EnrolMessage.JoinDetails wish() {
    return new EnrolMessage.JoinDetails(
        "van-2",
        Bytes.ofHex("01".repeat(32)),
        Optional.of(new SwarmId(Bytes.ofHex("02".repeat(16)))),
        Bytes.ofHex("03".repeat(64)),
        true,
        true,
        Optional.of(7L),
        true);
  }

  private static byte[] bundle(RandomLedger ledger) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Author maker = GoldenVectors.ROVER.author();
    BundleWriter writer =
        new BundleWriter(
            out,
            GoldenVectors.HASH,
            swarm(),
            GoldenVectors.ROVER,
            new BundleManifest(maker, new HybridTime(77), 20));
    for (Entry entry : ledger.run(20)) {
      writer.writeEntry(entry);
    }
    writer.end();
    return out.toByteArray();
  }

  private static SwarmId swarm() {
    return new SwarmId(Bytes.ofHex("000102030405060708090a0b0c0d0e0f"));
  }

  private static void read(byte[] bundle) throws IOException {
    new BundleReader(new ByteArrayInputStream(bundle), swarm(), GoldenVectors.ENTRIES)
        .read(
            new BundleReader.Visitor() {
              @Override
              public void manifest(BundleManifest manifest) {
                // only whether it is read
              }

              @Override
              public void proof(HeadSig proof) {
                // only whether it is read
              }

              @Override
              public void entries(List<Entry> entries) {
                // only whether they are read
              }
            });
  }
}
