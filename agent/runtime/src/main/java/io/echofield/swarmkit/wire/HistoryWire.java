package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.wire.v1.Frame;
import io.echofield.swarmkit.wire.v1.History;
import io.echofield.swarmkit.wire.v1.HistoryPart;
import java.util.ArrayList;
import java.util.List;

/** Encodes health history messages and the frames that carry them. Immutable. */
public final class HistoryWire {
  /** Maximum size of a message, including its signature. */
  public static final int MESSAGE_BYTES_MAX = 32_768;

  /** Maximum number of times that a message may be forwarded. */
  public static final int HOPS_MAX = 8;

  /**
   * Overhead of a history frame in bytes: version 2, sender 8, ENTRIES 2, tag and length 4, fields
   * of the part 22, MAC 9.
   */
  private static final int OVERHEAD_BYTES = 47;

  private static final int PUBLIC_KEY_BYTES = 32;
  private static final long SECONDS_MAX = 1L << 40;

  private final SwarmHash hash;
  private final FrameWire frames;
  private final Signer signer;
  private final Verifier verifier;

  public HistoryWire(SwarmHash hash, FrameWire frames, Signer signer, Verifier verifier) {
    this.hash = hash;
    this.frames = frames;
    this.signer = signer;
    this.verifier = verifier;
  }

  /** A fragment of a history message, as sent on a link by {@code sender}. */
  public record Part(Author sender, Author nextHop, int hops, int total, int offset, Bytes bytes) {}

  /**
   * A decoded message whose signature has not been verified yet. {@code bytes} is its complete
   * encoding.
   */
  public record SignedMessage(
      HistoryMessage message, Author author, Bytes publicKey, Bytes bytes) {}

  /** Encodes a message and signs it with this node's key. */
  public Bytes sign(HistoryMessage message) {
    Bytes content =
        Bytes.copyOf(
            History.newBuilder()
                .setKind(History.Kind.valueOf(message.kind().name()))
                .setPublicKey(Limits.proto(signer.publicKey()))
                .setTo(Limits.proto(message.recipient().bytes()))
                .setAbout(Limits.proto(message.subject().bytes()))
                .setPaid(message.paid())
                .setSummarySeconds(message.summarySeconds())
                .setClockSeconds(message.clockMillis() / 1_000)
                .setFromSeconds(message.fromMillis() / 1_000)
                .setUntilSeconds(message.untilMillis() / 1_000)
                .setSummaries(Limits.proto(message.summaries()))
                .setScales(Limits.proto(message.scales()))
                .build()
                .toByteArray());
    return content.concat(signer.sign(hash.historySignInput(content)));
  }

  /** Decodes a message that any node produced with {@link #sign}. */
  public Decoded<SignedMessage> decode(Bytes bytes) {
    return InvalidBytes.decode("history message malformed", () -> readSigned(bytes));
  }

  private SignedMessage readSigned(Bytes bytes)
      throws InvalidBytes, InvalidProtocolBufferException {
    Limits.require(bytes.size() > FrameEnvelope.SIGNATURE_BYTES, "history message too short");
    History proto = History.parseFrom(content(bytes).toArray());
    History.Kind kind = proto.getKind();
    Limits.require(
        kind != History.Kind.KIND_OTHER && kind != History.Kind.UNRECOGNIZED, "kind unknown");
    long clock = proto.getClockSeconds();
    long from = proto.getFromSeconds();
    long until = proto.getUntilSeconds();
    Limits.require(
        0 <= from && from < until && until <= clock && clock < SECONDS_MAX, "time out of range");
    Bytes key = Limits.fixedBytes(proto.getPublicKey(), PUBLIC_KEY_BYTES, "public key");
    Author author = verifier.author(key);
    Author to = Limits.author(proto.getTo(), "addressee");
    Author about = Limits.author(proto.getAbout(), "subject");
    Limits.require(kind != History.Kind.REQUEST || about.equals(to), "request about another");
    Limits.require(kind != History.Kind.ANSWER || about.equals(author), "answer about another");
    HistoryMessage message =
        new HistoryMessage(
            HistoryMessage.Kind.valueOf(kind.name()),
            to,
            about,
            proto.getPaid(),
            proto.getSummarySeconds(),
            clock * 1_000,
            from * 1_000,
            until * 1_000,
            Limits.bytes(proto.getSummaries()),
            Limits.bytes(proto.getScales()));
    return new SignedMessage(message, author, key, bytes);
  }

  /** Whether a message has a valid signature by its author for this swarm. */
  public boolean isValid(SignedMessage signed) {
    Bytes content = content(signed.bytes());
    Bytes signature = signed.bytes().slice(content.size(), signed.bytes().size());
    return verifier.verify(signed.publicKey(), hash.historySignInput(content), signature);
  }

  private static Bytes content(Bytes message) {
    return message.slice(0, message.size() - FrameEnvelope.SIGNATURE_BYTES);
  }

  /** Splits a signed message into frames of at most this size. */
  public List<Bytes> frames(Bytes message, Author nextHop, int hops, int frameBytesMax) {
    List<Bytes> all = new ArrayList<>();
    int room = frameBytesMax - OVERHEAD_BYTES - frames.extraBytes();
    for (int at = 0; at < message.size(); at += room) {
      HistoryPart part =
          HistoryPart.newBuilder()
              .setNext(Limits.proto(nextHop.bytes()))
              .setHops(hops)
              .setTotal(message.size())
              .setOffset(at)
              .setBytes(Limits.proto(message.slice(at, Math.min(message.size(), at + room))))
              .build();
      all.add(frames.withHistory(part.toByteArray()));
    }
    return all;
  }

  /** Authenticates and decodes a frame for which {@link FrameWire#hasHistory} is true. */
  public Decoded<Part> decodePart(Bytes frame) {
    return InvalidBytes.decode("history part malformed", () -> readPart(frame));
  }

  private Part readPart(Bytes frame) throws InvalidBytes, InvalidProtocolBufferException {
    if (frames.decode(frame) instanceof Decoded.Rejected<?> rejected) {
      throw new InvalidBytes(rejected.reason());
    }
    Frame proto = Frame.parseFrom(frames.authenticate(frame).toArray());
    HistoryPart part = proto.getHistory();
    int total = Limits.inRange(part.getTotal(), 1, MESSAGE_BYTES_MAX, "total");
    int offset = Limits.inRange(part.getOffset(), 0, total - 1, "offset");
    Limits.inRange(part.getBytes().size(), 1, total - offset, "part");
    return new Part(
        Limits.author(proto.getSender(), "sender"),
        Limits.author(part.getNext(), "next node"),
        Limits.inRange(part.getHops(), 0, HOPS_MAX, "hops"),
        total,
        offset,
        Limits.bytes(part.getBytes()));
  }
}
