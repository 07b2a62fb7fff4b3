package io.echofield.swarmkit.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.util.Optional;

/**
 * The fields of a frame around its body, read by hand so that the body's bytes stay unchanged.
 *
 * @param sender the sender that the frame claims
 * @param kind field number of the body
 * @param body bytes of the body message
 * @param signature 64 bytes, or empty
 * @param signedBytes number of bytes at the beginning that the signature covers; 0 if unsigned
 */
record FrameEnvelope(
    Optional<Author> sender, int kind, Bytes body, Bytes signature, int signedBytes) {
  static final int VERSION = 1;
  static final int VERSION_FIELD = 1;
  static final int SENDER_FIELD = 2;
  static final int HISTORY_FIELD = 13;
  static final int SIGNATURE_FIELD = 14;
  static final int MAC_FIELD = 15;

  static final int SIGNATURE_BYTES = 64;

  /** Size of the signature field: tag, length and 64 bytes. */
  static final int SIGNATURE_FIELD_BYTES = 66;

  /** Size of the MAC field at the end of every frame: tag and 8 bytes. */
  static final int MAC_FIELD_BYTES = 9;

  static final byte SIGNATURE_TAG = 0x72;
  static final byte MAC_TAG = 0x79;

  /**
   * Reads everything before the MAC. Skips unknown fields, so that a later version may add some;
   * refuses a second body.
   *
   * @param macInput the frame without its last 9 bytes
   */
  static FrameEnvelope read(byte[] macInput) throws InvalidBytes {
    try {
      return new Reader(CodedInputStream.newInstance(macInput), macInput).read();
    } catch (InvalidProtocolBufferException e) {
      // Omit the parser's message: a position in a peer's bytes would not help.
      throw new InvalidBytes("frame malformed");
    } catch (IOException e) {
      throw new IllegalStateException("unexpected I/O error on a byte array", e);
    }
  }

  private static final class Reader {
    private final CodedInputStream in;
    private final byte[] macInput;
    private int version;
    private Bytes sender = Bytes.EMPTY;
    private int kind;
    private Bytes body = Bytes.EMPTY;
    private Bytes signature = Bytes.EMPTY;
    private int signedBytes;

    Reader(CodedInputStream in, byte[] macInput) {
      this.in = in;
      this.macInput = macInput;
    }

    FrameEnvelope read() throws IOException, InvalidBytes {
      int offset = 0;
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        readField(tag, offset);
        offset = in.getTotalBytesRead();
      }
      Limits.require(version == VERSION, "frame version unknown");
      Limits.require(sender.isEmpty() || sender.size() == Author.BYTES, "sender malformed");
      Limits.require(kind != 0, "message kind unknown");
      return new FrameEnvelope(
          sender.isEmpty() ? Optional.empty() : Optional.of(new Author(sender)),
          kind,
          body,
          signature,
          signedBytes);
    }

    private void readField(int tag, int offset) throws IOException, InvalidBytes {
      int number = WireFormat.getTagFieldNumber(tag);
      int wireType = WireFormat.getTagWireType(tag);
      if (number == VERSION_FIELD && wireType == WireFormat.WIRETYPE_VARINT) {
        version = in.readUInt32();
      } else if (number == SENDER_FIELD && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        sender = Bytes.copyOf(in.readByteArray());
      } else if (number == SIGNATURE_FIELD) {
        signature(offset);
      } else if (FrameBodies.isBody(number) && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        Limits.require(kind == 0, "two bodies");
        kind = number;
        body = Bytes.copyOf(in.readByteArray());
      } else {
        Limits.require(number != MAC_FIELD, "two MACs");
        Limits.require(in.skipField(tag), "frame malformed");
      }
    }

    /** Reads the signature, which must be the last field before the MAC. */
    private void signature(int offset) throws IOException, InvalidBytes {
      Limits.require(
          offset == macInput.length - SIGNATURE_FIELD_BYTES
              && macInput[offset] == SIGNATURE_TAG
              && macInput[offset + 1] == SIGNATURE_BYTES,
          "signature not the last field before the MAC");
      signature = Bytes.copyOf(in.readByteArray());
      signedBytes = offset;
    }
  }
}
