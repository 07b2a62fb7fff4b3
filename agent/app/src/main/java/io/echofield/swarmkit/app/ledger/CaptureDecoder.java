package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.keys.KeyChain;
import io.echofield.swarmkit.app.membership.keys.RecoveryText;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.link.drop.FrameFile;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.BundleHead;
import io.echofield.swarmkit.wire.BundleReader;
import io.echofield.swarmkit.wire.EnrolWire;
import io.echofield.swarmkit.wire.EntryWire;
import io.echofield.swarmkit.wire.WireText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Decodes a captured frame or a bundle to text, using a member's keys or the recovery file. */
public final class CaptureDecoder {
  private final SwarmId swarm;
  private final Function<Bytes, Decoded<String>> frameDecoder;
  private final Function<BundleHead, Optional<Bytes>> keyFinder;

  public CaptureDecoder(
      SwarmId swarm,
      Function<Bytes, Decoded<String>> frameDecoder,
      Function<BundleHead, Optional<Bytes>> keyFinder) {
    this.swarm = swarm;
    this.frameDecoder = frameDecoder;
    this.keyFinder = keyFinder;
  }

  static CaptureDecoder of(StoredKeys member) {
    Identity identity = member.identity();
    return new CaptureDecoder(
        identity.swarm().swarmId(),
        frame -> WireText.ofFrame(frame, identity.hash(), member.chain().all()),
        member::find);
  }

  /**
   * Returns a decoder for snapshots.
   *
   * @throws KeyException if the text is not a recovery file
   */
  public static CaptureDecoder ofRecovery(String text) throws KeyException {
    RecoveryText recovery = RecoveryText.parse(text);
    return new CaptureDecoder(
        recovery.swarmId(),
        frame -> new Decoded.Rejected<>("the recovery file can only decrypt snapshots"),
        head -> KeyChain.unwrap(head, recovery.authority()));
  }

  /**
   * Decodes a frame, a frame file from a shared folder, or a bundle, and passes the text of each
   * frame or entry to {@code out}.
   *
   * @return the reason why decoding failed; empty on success
   */
  public Optional<String> decode(InputStream source, Consumer<String> out) throws IOException {
    BufferedInputStream in = new BufferedInputStream(source);
    in.mark(BundleReader.MAGIC_BYTES);
    boolean isBundle = BundleReader.isBundle(in.readNBytes(BundleReader.MAGIC_BYTES));
    in.reset();
    if (isBundle) {
      BundleReader.End end =
          new BundleReader(in, swarm, new EntryWire(new SwarmHash(swarm)))
              .read(
                  entries -> entries.forEach(entry -> out.accept(WireText.ofEntry(entry))),
                  keyFinder);
      return end instanceof BundleReader.Broken broken
          ? Optional.of(broken.reason())
          : Optional.empty();
    }
    byte[] bytes = in.readNBytes(FrameFile.FILE_BYTES_MAX);
    List<Bytes> batch = FrameFile.payloads(bytes);
    if (!batch.isEmpty()) {
      return batch.stream().map(frame -> decodeFrame(frame, out)).toList().stream()
          .flatMap(Optional::stream)
          .findFirst();
    }
    return decodeFrame(parseHex(bytes).orElseGet(() -> Bytes.copyOf(bytes)), out);
  }

  /** Returns the bytes that a file spells in hexadecimal; empty if it holds something else. */
  private static Optional<Bytes> parseHex(byte[] content) throws IOException {
    try {
      return Optional.of(FileText.read(content).strip())
          .filter(hex -> hex.length() % 2 == 0 && hex.matches("\\p{XDigit}+"))
          .map(hex -> Bytes.ofHex(hex.toLowerCase(Locale.ROOT)));
    } catch (FileText.NoTextException e) {
      return Optional.empty();
    }
  }

  private Optional<String> decodeFrame(Bytes frame, Consumer<String> out) {
    if (EnrolWire.isEnrolment(frame)) {
      out.accept("# a message to join the swarm or to fetch its roster\n");
      return Optional.empty();
    }
    return frameDecoder
        .apply(frame)
        .fold(
            text -> {
              out.accept(text);
              return Optional.empty();
            },
            reason ->
                Optional.of(
                    reason.equals(FrameCodec.WRONG_MAC)
                        ? "the frame is from another swarm, or uses a key that this node lacks"
                        : reason));
  }
}
