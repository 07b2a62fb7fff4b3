package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedOutputStream;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.v1.BundleRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a bundle carries, and what is made of one that is not as it was written. */
final class BundleTest {
  /** Shared, because it remembers its signatures. */
  private static final TestKeys AUTHOR = TestKeys.of(2);

  private static final SwarmId SWARM = new SwarmId(Bytes.ofHex("00".repeat(16)));
  private static final SwarmHash HASH = new SwarmHash(SWARM);
  private static final EntryWire CODEC = new EntryWire(HASH);
  private static final Signer MAKER = TestKeys.of(1);
  private static final BundleManifest MANIFEST =
      new BundleManifest(MAKER.author(), new HybridTime(77), 1_200);

  private final List<BundleManifest> manifests = new ArrayList<>();
  private final List<HeadSig> proofs = new ArrayList<>();
  private final List<Entry> entries = new ArrayList<>();
  private Optional<Bytes> key = Optional.empty();

  @Test
  @Shows({"B-1", "B-2"})
  void aBundleIsReadAsItWasWritten() throws Exception {
    List<Entry> written = entries(1_200);
    HeadSig proof = proof(written.get(0));
    byte[] bundle = bundle(written, List.of(proof));
    BundleReader.End end = read(bundle, SWARM);
    assertThat(manifests).containsExactly(MANIFEST);
    assertThat(proofs).containsExactly(proof);
    assertThat(entries).isEqualTo(written);
    assertThat(entries.get(9).canonical()).isEqualTo(written.get(9).canonical());
    BundleReader.Intact whole = (BundleReader.Intact) end;
    assertThat(
            new Ed25519Verifier()
                .verify(MAKER.publicKey(), HASH.bundleSignInput(whole.sha256()), whole.signature()))
        .isTrue();
  }

  @Test
  @Shows("B-3")
  void anyFlippedByteIsFoundWithItsPlace() throws Exception {
    List<Entry> written = entries(30);
    byte[] bundle = bundle(written, List.of());
    for (int at = 0; at < bundle.length; at++) {
      byte[] damaged = bundle.clone();
      damaged[at] ^= (byte) (1 << (at % 8));
      BundleReader.End end = read(damaged, SWARM);
      if (end instanceof BundleReader.Broken broken) {
        assertThat(broken.offset()).isLessThanOrEqualTo(at);
      } else {
        throw new AssertionError("byte " + at + " was not seen");
      }
      assertThat(written).containsAll(entries);
    }
  }

  @Test
  @Shows("B-3")
  @Needs.Time
  void aTruncatedBundleGivesItsContent() throws Exception {
    List<Entry> written = entries(1_200);
    byte[] bundle = bundle(written, List.of());
    BundleReader.End end = read(Arrays.copyOf(bundle, bundle.length / 2), SWARM);
    assertThat(end)
        .isInstanceOfSatisfying(
            BundleReader.Broken.class, b -> assertThat(b.reason()).isEqualTo("it ends too early"));
    assertThat(entries).isNotEmpty();
    assertThat(written.subList(0, entries.size())).isEqualTo(entries);
  }

  @Test
  @Shows("B-1")
  void otherFilesAndOtherSwarmsAreRefused() throws Exception {
    byte[] bundle = bundle(entries(3), List.of());
    assertThat(read(new byte[0], SWARM)).isEqualTo(new BundleReader.Broken(0, "it ends too early"));
    assertThat(read("something else altogether".getBytes(StandardCharsets.US_ASCII), SWARM))
        .isEqualTo(new BundleReader.Broken(0, "it is not a bundle"));
    SwarmId other = new SwarmId(Bytes.ofHex("01".repeat(16)));
    assertThat(read(bundle, other))
        .isEqualTo(new BundleReader.Broken(8, "it belongs to another swarm"));
    byte[] longer = Arrays.copyOf(bundle, bundle.length + 1);
    assertThat(read(longer, SWARM))
        .isInstanceOfSatisfying(
            BundleReader.Broken.class,
            b -> assertThat(b.reason()).isEqualTo("it has trailing data"));
    assertThat(manifests).hasSize(1);
  }

  @Test
  void aFalseLengthIsRefusedBeforeReading() throws Exception {
    byte[] bundle = bundle(entries(3), List.of());
    bundle[8] = 0x7f;
    assertThat(read(bundle, SWARM))
        .isEqualTo(new BundleReader.Broken(8, "a record has a wrong length"));
  }

  @Test
  @Needs.Time
  void entriesOfOneBundleAreCompressedTogether() throws Exception {
    List<Entry> written = entries(1_200);
    int canonicalBytes = written.stream().mapToInt(entry -> entry.canonical().size()).sum();
    assertThat(bundle(written, List.of()).length).isLessThan(canonicalBytes);
  }

  @Test
  void entriesMayComeUncompressed() throws Exception {
    List<Entry> written = entries(3);
    byte[] bundle = withRecord(BundleRecord.ENTRIES_FIELD_NUMBER, EntryLists.entries(written));
    assertThat(reason(bundle)).isEqualTo("it ends too early");
    assertThat(entries).isEqualTo(written);
  }

  @Test
  @Shows("B-5")
  void aCompressedRecordIsRefusedBeforeItIsLargerThanARecord() throws Exception {
    byte[] whole = EntryLists.entries(List.of());
    assertThat(reason(compressed(RawDeflate.deflate(whole, RawDeflate.COMPACT_LEVEL))))
        .isEqualTo("it ends too early");
    byte[] most =
        RawDeflate.deflate(new byte[RawDeflate.CONTENT_BYTES_MAX], RawDeflate.COMPACT_LEVEL);
    assertThat(RawDeflate.inflate(most, "this")).hasSize(RawDeflate.CONTENT_BYTES_MAX);
    byte[] larger =
        RawDeflate.deflate(new byte[RawDeflate.CONTENT_BYTES_MAX + 1], RawDeflate.COMPACT_LEVEL);
    assertThat(reason(compressed(larger)))
        .isEqualTo("a compressed record is cut short or too large");
  }

  @Test
  @Shows("B-5")
  void aCompressedRecordIsOneWholeStream() throws Exception {
    byte[] stream = RawDeflate.deflate(EntryLists.entries(entries(3)), RawDeflate.COMPACT_LEVEL);
    assertThat(reason(compressed(Arrays.copyOf(stream, stream.length - 1))))
        .isEqualTo("a compressed record is cut short or too large");
    assertThat(reason(compressed(Arrays.copyOf(stream, stream.length + 1))))
        .isEqualTo("something follows in a compressed record");
    assertThat(reason(compressed(new byte[] {7}))).isEqualTo("a compressed record is malformed");
    assertThat(entries).isEmpty();
  }

  @Test
  @Shows("B-10")
  @Needs.Time
  @Gate
  void anEncryptedBundleShowsOnlyTheRosterWithoutItsKey() throws Exception {
    Entry roster =
        CODEC.compose(
            new Draft(
                new LogId(MAKER.author(), 1),
                1,
                0,
                TaskId.ROSTER.bytes(),
                new HybridTime(77),
                new Body.RosterItem(1, 1, new Body.RosterItem.Pause(1, true))),
            MAKER);
    List<Entry> tasks =
        entries(1_200).stream()
            .filter(entry -> !(entry.body() instanceof Body.RosterItem))
            .toList();
    Bytes frameKey = Bytes.ofHex("11".repeat(32));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BundleWriter writer =
        new BundleWriter(out, HASH, SWARM, MAKER, MANIFEST, Optional.of(BundleKey.of(frameKey)));
    writer.writeEntry(roster);
    for (Entry entry : tasks) {
      writer.writeEntry(entry);
    }
    writer.writeProof(proof(roster));
    writer.end();
    byte[] bundle = out.toByteArray();

    assertThat(reason(bundle)).isEqualTo("it is encrypted with a key that this node does not have");
    key = Optional.of(Bytes.ofHex("22".repeat(32)));
    assertThat(reason(bundle)).isEqualTo("a record cannot be decrypted");
    assertThat(entries).containsExactly(roster);
    key = Optional.of(frameKey);
    assertThat(reason(bundle)).isEqualTo("whole");
    assertThat(entries.subList(1, entries.size())).isEqualTo(tasks);
    assertThat(proofs).containsExactly(proof(roster));
  }

  private static byte[] compressed(byte[] stream) throws IOException {
    return withRecord(BundleRecord.ENTRIES_DEFLATED_FIELD_NUMBER, stream);
  }

  /** The manifest, one record, and no end. */
  private static byte[] withRecord(int field, byte[] body) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BundleWriter unused = new BundleWriter(out, HASH, SWARM, MAKER, MANIFEST);
    assertThat(unused).isNotNull();
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    CodedOutputStream record = CodedOutputStream.newInstance(payload);
    record.writeByteArray(field, body);
    record.flush();
    out.write(
        ByteBuffer.allocate(BundleFormat.RECORD_HEADER_BYTES)
            .putInt(payload.size())
            .putInt(BundleFormat.crc(payload.toByteArray()))
            .array());
    payload.writeTo(out);
    return out.toByteArray();
  }

  private String reason(byte[] bundle) throws IOException {
    return read(bundle, SWARM) instanceof BundleReader.Broken broken ? broken.reason() : "whole";
  }

  private BundleReader.End read(byte[] bundle, SwarmId swarm) throws IOException {
    manifests.clear();
    proofs.clear();
    entries.clear();
    return new BundleReader(new ByteArrayInputStream(bundle), swarm, CODEC)
        .read(
            new BundleReader.Visitor() {
              @Override
              public void manifest(BundleManifest manifest) {
                manifests.add(manifest);
              }

              @Override
              public void proof(HeadSig proof) {
                proofs.add(proof);
              }

              @Override
              public void entries(List<Entry> some) {
                entries.addAll(some);
              }
            },
            head -> key);
  }

  private static byte[] bundle(List<Entry> entries, List<HeadSig> proofs) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BundleWriter bundle = new BundleWriter(out, HASH, SWARM, MAKER, MANIFEST);
    bundle.writeHeads(GoldenVectors.allHeads(List.of(), new Message.Stamp(0, 0)));
    for (HeadSig proof : proofs) {
      bundle.writeProof(proof);
    }
    for (Entry entry : entries) {
      bundle.writeEntry(entry);
    }
    bundle.end();
    return out.toByteArray();
  }

  private static HeadSig proof(Entry entry) {
    byte[] bytes = new byte[64];
    Arrays.fill(bytes, (byte) 3);
    return new HeadSig(
        entry.log(),
        entry.seq(),
        Bytes.copyOf(bytes, 0, 16),
        Bytes.copyOf(bytes),
        Bytes.copyOf(bytes, 0, 32));
  }

  static List<Entry> entries(int count) {
    return new RandomLedger(4, CODEC, List.of(AUTHOR)).run(count);
  }
}
