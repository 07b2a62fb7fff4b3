package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.security.Hpke;
import java.io.EOFException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * A parcel's content, sealed or opened while it is read. Each block is one message of its HPKE
 * context, numbered from 1. Only the latest block is kept in memory. Thread-safe.
 */
final class SealedContent implements Manifest.Content {
  private static final int SEALED_BLOCK_BYTES = ParcelFile.BLOCK_BYTES + Hpke.TAG_BYTES;

  private final long size;
  private final int blockBytes;
  private final Blocks blocks;
  private int latestIndex = -1;
  private Bytes latest = Bytes.EMPTY;

  private interface Blocks {
    Bytes read(int index) throws IOException;
  }

  private SealedContent(long size, int blockBytes, Blocks blocks) {
    this.size = size;
    this.blockBytes = blockBytes;
    this.blocks = blocks;
  }

  static long sealedSize(long size) {
    return size + Hpke.TAG_BYTES * ((size + ParcelFile.BLOCK_BYTES - 1) / ParcelFile.BLOCK_BYTES);
  }

  /**
   * Returns the sealed form of a range. Its context follows from the range's hashes, so a block
   * that no longer has its hash is refused: it would reuse a nonce.
   */
  static Manifest.Content sealing(Hpke context, Shipment.Packed plain) {
    long size = plain.manifest().size();
    Map<Integer, Bytes> tagByIndex = new HashMap<>();
    return new SealedContent(
        sealedSize(size),
        SEALED_BLOCK_BYTES,
        index -> {
          long at = (long) index * ParcelFile.BLOCK_BYTES;
          // Once a block has matched its hash, its tag shows the same without hashing it again.
          Bytes block =
              tagByIndex.containsKey(index)
                  ? plain.content().read(at, (int) Math.min(ParcelFile.BLOCK_BYTES, size - at))
                  : ParcelFile.intactBlock(plain, at).orElseThrow(SealedContent::changed);
          Bytes sealed = context.seal(index + 1L, Bytes.EMPTY, block);
          Bytes tag = sealed.slice(block.size(), sealed.size());
          if (!tagByIndex.computeIfAbsent(index, first -> tag).equals(tag)) {
            throw changed();
          }
          return sealed;
        });
  }

  /** Returns the opened form of sealed content, which then has this size. */
  static Manifest.Content opening(Hpke context, long size, Manifest.Content sealed) {
    return new SealedContent(
        size,
        ParcelFile.BLOCK_BYTES,
        index -> {
          long at = (long) index * SEALED_BLOCK_BYTES;
          Bytes block = sealed.read(at, (int) Math.min(SEALED_BLOCK_BYTES, sealedSize(size) - at));
          return context
              .open(index + 1L, Bytes.EMPTY, block)
              .orElseThrow(() -> new IOException("a sealed parcel cannot be opened"));
        });
  }

  private static IOException changed() {
    return new IOException("it has changed");
  }

  @Override
  public synchronized Bytes read(long offset, int length) throws IOException {
    if (offset < 0 || offset + length > size) {
      throw new EOFException("the parcel ends earlier");
    }
    if (length > 0 && offset / blockBytes == (offset + length - 1) / blockBytes) {
      return withinBlock(offset, length);
    }
    byte[] result = new byte[length];
    for (int filled = 0; filled < length; ) {
      Bytes next = withinBlock(offset + filled, length - filled);
      next.copyTo(result, filled);
      filled += next.size();
    }
    return Bytes.adopt(result);
  }

  private Bytes withinBlock(long offset, int lengthMax) throws IOException {
    int index = (int) (offset / blockBytes);
    if (index != latestIndex) {
      latest = blocks.read(index);
      latestIndex = index;
    }
    int from = (int) (offset % blockBytes);
    return latest.slice(from, Math.min(latest.size(), from + lengthMax));
  }
}
