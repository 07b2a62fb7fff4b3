package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.testing.Shows;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How far a bundle is trusted that somebody carried here. */
final class BundleCheckTest {
  private static final SwarmId SWARM = new SwarmId(Bytes.ofHex("00".repeat(16)));
  private static final SwarmHash HASH = new SwarmHash(SWARM);
  private static final EntryWire CODEC = new EntryWire(HASH);
  private static final TestKeys MAKER = TestKeys.of(1);
  private static final int PART = 50;

  private final List<Entry> written = BundleTest.entries(4 * PART);

  @Test
  @Shows("B-6")
  void aTruncatedFileIsValidUpToItsLastSignature() throws Exception {
    byte[] bundle = bundle();
    int good = 0;
    for (int length = 0; length < bundle.length; length += 97) {
      BundleCheck.Extent extent = check(Arrays.copyOf(bundle, length), MAKER.publicKey());
      assertThat(extent.isIntact()).isFalse();
      assertThat(extent.validBytes()).isBetween((long) good, (long) length);
      good = (int) extent.validBytes();
    }
    List<Entry> taken = taken(bundle, good);
    assertThat(taken).isEqualTo(written);
    assertThat(check(bundle, MAKER.publicKey()))
        .isEqualTo(new BundleCheck.Extent(bundle.length, true, Optional.empty()));
  }

  @Test
  @Shows("B-6")
  void contentSignedByAnotherKeyIsIgnored() throws Exception {
    byte[] bundle = bundle();
    BundleCheck.Extent extent = check(bundle, TestKeys.of(2).publicKey());
    assertThat(extent.validBytes()).isZero();
    assertThat(extent.fault().orElseThrow().reason()).isEqualTo("it was not signed by its creator");
    assertThat(taken(bundle, 0)).isEmpty();
  }

  /** Flips a bit behind the second signature. */
  @Test
  @Shows("B-6")
  void contentSignedBeforeTheDamageIsKept() throws Exception {
    byte[] bundle = bundle();
    byte[] half = Arrays.copyOf(bundle, bundle.length / 2);
    int good = (int) check(half, MAKER.publicKey()).validBytes();
    bundle[good + 20] ^= 1;
    BundleCheck.Extent extent = check(bundle, MAKER.publicKey());
    assertThat(extent.validBytes()).isEqualTo(good);
    assertThat(extent.fault()).contains(new BundleReader.Broken(good, "a record is damaged"));
    assertThat(taken(bundle, good)).isEqualTo(written.subList(0, taken(bundle, good).size()));
    assertThat(taken(bundle, good)).hasSizeBetween(PART, 3 * PART);
  }

  @Test
  void theCreatorIsKnownBeforeTheBundleIsRead() throws Exception {
    Decoded<BundleHead> head = BundleCheck.readHead(new ByteArrayInputStream(bundle()));
    BundleManifest manifest =
        new BundleManifest(MAKER.author(), new HybridTime(77), written.size(), 3);
    assertThat(head)
        .isEqualTo(
            new Decoded.Accepted<>(new BundleHead(SWARM, manifest, Optional.empty(), List.of())));
    assertThat(BundleCheck.readHead(new ByteArrayInputStream(new byte[99])))
        .isEqualTo(new Decoded.Rejected<>(BundleHead.NOT_A_BUNDLE));
  }

  private static BundleCheck.Extent check(byte[] bundle, Bytes key) throws IOException {
    return new BundleCheck(HASH, new Ed25519Verifier(), Optional.of(key), bytes -> {})
        .check(new ByteArrayInputStream(bundle));
  }

  private static List<Entry> taken(byte[] bundle, long goodBytes) throws IOException {
    List<Entry> taken = new ArrayList<>();
    BundleCheck.forEachRecord(
        new ByteArrayInputStream(bundle),
        goodBytes,
        (payload, offset) ->
            taken.addAll(
                BundlePiece.decode(payload, CODEC).fold(BundlePiece::entries, why -> List.of())));
    return taken;
  }

  /** The third of several files, with a signature behind each part. */
  private byte[] bundle() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BundleManifest manifest =
        new BundleManifest(MAKER.author(), new HybridTime(77), written.size(), 3);
    BundleWriter bundle = new BundleWriter(out, HASH, SWARM, MAKER, manifest);
    for (int i = 0; i < written.size(); i++) {
      bundle.writeEntry(written.get(i));
      if (i % PART == PART - 1) {
        bundle.checkpoint();
      }
    }
    bundle.end(true);
    assertThat(bundle.bytesWritten()).isEqualTo(out.size());
    return out.toByteArray();
  }
}
