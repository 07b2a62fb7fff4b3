package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.store.Crc;
import io.echofield.swarmkit.wire.BulkCrypto;
import io.echofield.swarmkit.wire.KeyPurpose;
import io.echofield.swarmkit.wire.carry.StoredParcel;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.regex.Pattern;

/** The layout of a parcel's file, as {@code carry.proto} defines it. */
public final class ParcelFile {
  public static final int BLOCK_BYTES = Manifest.pieceBytes(SignedParcel.CONTENT_BYTES_MAX);

  /** The key ID in a file that is not encrypted. */
  public static final Bytes NO_KEY = Bytes.copyOf(new byte[KeyPurpose.ID_BYTES]);

  private static final String SUFFIX = ".parcel";
  private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}" + Pattern.quote(SUFFIX));
  private static final int FOOTER_BYTES = KeyPurpose.ID_BYTES + 2 * Integer.BYTES;
  private static final int STORED_BYTES_MAX = 16 * 1_024;

  private ParcelFile() {}

  /** What follows the content. {@code stored} is a {@link StoredParcel}, encrypted with the key. */
  public record Trailer(Bytes stored, Bytes keyId) {
    public Bytes encode() {
      Bytes covered = stored.concat(keyId).concat(SwarmHash.encodeInt(stored.size()));
      int crc = Crc.of(covered.toArray(), 0, covered.size());
      return covered.concat(SwarmHash.encodeInt(Integer.toUnsignedLong(crc)));
    }
  }

  public static String path(String folder, SignedParcel parcel) {
    return TreePaths.child(folder, parcel.id().hex() + SUFFIX);
  }

  /** Whether a path is a regular file with the name of a parcel. */
  public static boolean isParcel(FileTree tree, String path) throws IOException {
    return NAME.matcher(TreePaths.name(path)).matches()
        && tree.stat(path).filter(FileTree.Stat::isFile).isPresent();
  }

  /**
   * Returns the trailer of a file; empty if it is damaged. A file that cannot be opened is an
   * error.
   */
  public static Optional<Trailer> readTrailer(FileTree tree, String path) throws IOException {
    FileTree.Handle file = tree.openToRead(path);
    try (file) {
      int tailBytes = (int) Math.min(file.size(), STORED_BYTES_MAX + FOOTER_BYTES);
      Bytes tail = file.read(file.size() - tailBytes, tailBytes);
      int footer = tailBytes - FOOTER_BYTES;
      int length = footer < 0 ? -1 : tail.intAt(footer + KeyPurpose.ID_BYTES);
      if (length < 0 || length > footer) {
        return Optional.empty();
      }
      Trailer trailer =
          new Trailer(
              tail.slice(footer - length, footer),
              tail.slice(footer, footer + KeyPurpose.ID_BYTES));
      return trailer.encode().equals(tail.slice(footer - length, tailBytes))
          ? Optional.of(trailer)
          : Optional.empty();
    } catch (IOException e) {
      rethrowUnlessDamaged(tree, path, e);
      return Optional.empty();
    }
  }

  /**
   * After a failed read, tells a bad sector or a truncated file from an interrupt or a drive that
   * was pulled out.
   */
  public static void rethrowUnlessDamaged(FileTree tree, String path, IOException error)
      throws IOException {
    if (error instanceof ClosedChannelException || tree.stat(path).isEmpty()) {
      throw error;
    }
  }

  /**
   * Reads a decrypted {@link StoredParcel}; empty if it is malformed, or belongs into another file.
   */
  public static Optional<SignedParcel> parse(String file, Bytes stored) {
    return ProtoBytes.decode(stored, StoredParcel.parser())
        .flatMap(SignedParcel::read)
        .filter(parcel -> path(TreePaths.parent(file), parcel).equals(file));
  }

  /**
   * Returns the block of a range that begins at an offset; empty if it has changed or cannot be
   * read.
   */
  public static Optional<Bytes> intactBlock(Shipment.Packed packed, long offset) {
    Manifest manifest = packed.manifest();
    return block(packed, offset)
        .filter(block ->
            block.isEmpty()
                || manifest.matches(offset, BulkCrypto.sha256(block.size()).digest(block.lend())));
  }

  /** Like {@link #intactBlock} for sealed content, which cannot be read once it has changed. */
  public static Optional<Bytes> block(Shipment.Packed packed, long offset) {
    try {
      int length = (int) (packed.manifest().pieceEnd(offset) - offset);
      return Optional.of(packed.content().read(offset, length));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
