package io.echofield.swarmkit.feature.collect.messages;

import com.google.protobuf.CodedInputStream;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.NoteCodec;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.CollectedMessage;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** A compressed range of messages of one stream, in the format that collect.proto describes. */
public record MessageBatch(BatchOffer offer, Bytes content) {
  public static final int MESSAGES_MAX = 2_000;

  /**
   * Maximum number of overflows in a report. Earlier ones count as dropped, even if they arrived.
   */
  public static final int OVERFLOWS_MAX = 32;

  /** Maximum size, compressed or not. It exceeds that of a segment of the spool. */
  public static final int BYTES_MAX = 384 * 1_024;

  public static final int PAYLOAD_BYTES_MAX = 60_000;
  public static final int TOPIC_BYTES_MAX = 1_024;

  /** Longest time for which a station leaves a message unsynced, and the base its position. */
  public static final long SYNC_MILLIS = 10_000;

  public static MessageBatch of(BatchOffer offer, List<CollectedMessage> messages)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new BufferedOutputStream(new DeflaterOutputStream(bytes))) {
      long time = 0;
      for (CollectedMessage message : messages) {
        message.toBuilder()
            .clearClock()
            .setTime(message.getTime() - time)
            .build()
            .writeDelimitedTo(out);
        time = message.getTime();
      }
    }
    return new MessageBatch(offer, Bytes.copyOf(bytes.toByteArray()));
  }

  public static boolean isValid(BatchOffer offer) {
    return offer.getStream() != 0
        && 0 < offer.getFirst()
        && offer.getFirst() < offer.getEnd()
        && (!offer.hasDownload() || NoteCodec.isValid(offer.getDownload(), BYTES_MAX));
  }

  /** Returns the offer that describes a parcel; empty if it is malformed. */
  public static Optional<BatchOffer> offerOf(Parcel parcel) {
    return parcel.size() > BYTES_MAX
        ? Optional.empty()
        : ProtoBytes.decode(parcel.details(), BatchOffer.parser()).filter(MessageBatch::isValid);
  }

  /** Returns the messages of an untrusted batch; empty if it is malformed or exceeds a limit. */
  public Optional<List<CollectedMessage>> messages() {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(content.toArray()))) {
      CodedInputStream plain = CodedInputStream.newInstance(in.readNBytes(BYTES_MAX));
      List<CollectedMessage> messages = new ArrayList<>();
      long time = 0;
      while (!plain.isAtEnd()
          && messages.size() < Math.min(MESSAGES_MAX, offer.getEnd() - offer.getFirst())) {
        CollectedMessage message = CollectedMessage.parseFrom(plain.readBytes());
        if (message.getPayload().size() > PAYLOAD_BYTES_MAX
            || message.getTopicBytes().size() > TOPIC_BYTES_MAX) {
          return Optional.empty();
        }
        time += message.getTime();
        messages.add(message.toBuilder().setTime(time).build());
      }
      return plain.isAtEnd() && in.read() < 0 ? Optional.of(messages) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
