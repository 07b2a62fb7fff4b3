package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import io.echofield.swarmkit.wire.v1.Transfer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Encodes the packets of transfers. They are encrypted in every swarm, because logs may contain
 * secrets. Thread-safe.
 */
public final class TransferWire {
  /** Overhead of a data packet in bytes: prefix 4, tag 16, and 62 for the other fields. */
  public static final int PART_OVERHEAD_BYTES = 82;

  private static final int HASH_BYTES = 32;
  private static final int CIPHERS_MAX = 8;

  /** Maximum length of a transfer stream, which holds the list of hashes as well as the file. */
  private static final long STREAM_BYTES_MAX = 2 * TransferMessage.FILE_BYTES_MAX;

  private final Supplier<FrameKeys> keys;
  private final Map<Bytes, AesSiv> cipherByKey = new ConcurrentHashMap<>();

  public TransferWire(Supplier<FrameKeys> keys) {
    this.keys = keys;
  }

  public Bytes encode(TransferMessage message) {
    Transfer.Builder proto =
        Transfer.newBuilder()
            .setFrom(Limits.proto(message.from().bytes()))
            .setTo(Limits.proto(message.to().bytes()))
            .setHops(message.hops())
            .setTask(Limits.proto(message.task().bytes()))
            .setAttempt(message.attempt());
    write(message.content(), proto);
    Bytes prefix = FrameCipher.TRANSFER_PREFIX;
    byte[] packet =
        cipher(keys.get().newest()).encrypt(prefix, proto.build().toByteArray(), prefix.size());
    prefix.copyTo(packet, 0);
    return Bytes.copyOf(packet);
  }

  private static void write(Content content, Transfer.Builder proto) {
    if (content instanceof Request request) {
      proto.setRequest(
          Transfer.Request.newBuilder()
              .setFile(Limits.proto(request.file()))
              .setRound(request.round())
              .setOffset(request.offset())
              .setLength(request.length())
              .setPartBytes(request.partBytes())
              .setMissing(request.missing())
              .setPaid(request.paid()));
    } else if (content instanceof Part part) {
      proto.setPart(
          Transfer.Part.newBuilder()
              .setRound(part.round())
              .setOffset(part.offset())
              .setBytes(Limits.proto(part.bytes())));
    } else if (content instanceof Offer offer) {
      proto.setOffer(
          Transfer.Offer.newBuilder()
              .setSize(offer.size())
              .setFile(Limits.proto(offer.file()))
              .setSignature(Limits.proto(offer.signature())));
    } else if (content instanceof Receipt receipt) {
      proto.setReceipt(Utf8.clip(receipt.error(), Body.REASON_BYTES_MAX));
    } else {
      proto.setRefusal(Transfer.Refusal.valueOf(((Refusal) content).name()));
    }
  }

  /** Decrypts and decodes a packet. Invalid input is rejected without an exception. */
  public Decoded<TransferMessage> decode(Bytes packet) {
    return InvalidBytes.decode("transfer malformed", () -> read(decrypt(packet)));
  }

  private byte[] decrypt(Bytes packet) throws InvalidBytes {
    Limits.require(FrameCipher.isTransfer(packet), "not a transfer packet");
    Bytes prefix = FrameCipher.TRANSFER_PREFIX;
    byte[] encrypted = packet.toArray();
    FrameKeys now = keys.get();
    return Stream.concat(Stream.of(now.current()), now.accepted().stream())
        .flatMap(key -> cipher(key).decrypt(prefix, encrypted, prefix.size()).stream())
        .findFirst()
        .orElseThrow(() -> new InvalidBytes(FrameCodec.WRONG_MAC));
  }

  private static TransferMessage read(byte[] plain)
      throws InvalidBytes, InvalidProtocolBufferException {
    Transfer proto = Transfer.parseFrom(plain);
    return new TransferMessage(
        Limits.author(proto.getFrom(), "author"),
        Limits.author(proto.getTo(), "addressee"),
        Limits.inRange(proto.getHops(), 0, HistoryWire.HOPS_MAX, "hops"),
        new TaskId(Limits.fixedBytes(proto.getTask(), TaskId.BYTES, "task")),
        proto.getAttempt(),
        content(proto));
  }

  private static Content content(Transfer proto) throws InvalidBytes {
    return switch (proto.getBodyCase()) {
      case REQUEST -> request(proto.getRequest());
      case PART -> {
        Transfer.Part part = proto.getPart();
        Limits.inRange(part.getBytes().size(), 1, TransferMessage.PART_BYTES_MAX, "part");
        yield new Part(
            part.getRound(),
            checkSize(STREAM_BYTES_MAX, part.getOffset()),
            Limits.bytes(part.getBytes()));
      }
      case OFFER ->
          new Offer(
              checkSize(TransferMessage.FILE_BYTES_MAX, proto.getOffer().getSize()),
              Limits.fixedBytes(proto.getOffer().getFile(), HASH_BYTES, "file"),
              Limits.fixedBytes(
                  proto.getOffer().getSignature(), FrameEnvelope.SIGNATURE_BYTES, "signature"));
      case RECEIPT -> {
        Limits.inRange(proto.getReceiptBytes().size(), 0, Body.REASON_BYTES_MAX, "receipt");
        yield new Receipt(proto.getReceipt());
      }
      case REFUSAL ->
          switch (proto.getRefusal()) {
            case METERED -> Refusal.METERED;
            case BUDGET -> Refusal.BUDGET;
            case GONE -> Refusal.GONE;
            case UNREACHABLE, REFUSAL_OTHER, UNRECOGNIZED -> Refusal.UNREACHABLE;
          };
      case BODY_NOT_SET -> throw new InvalidBytes("message kind unknown");
    };
  }

  private static Request request(Transfer.Request request) throws InvalidBytes {
    Limits.inRange(request.getFile().size(), 0, TransferMessage.FILE_PREFIX_BYTES, "file");
    return new Request(
        Limits.bytes(request.getFile()),
        request.getRound(),
        checkSize(STREAM_BYTES_MAX, request.getOffset()),
        Limits.inRange(request.getLength(), 0, TransferMessage.REQUEST_BYTES_MAX, "length"),
        Limits.inRange(request.getPartBytes(), 1, TransferMessage.PART_BYTES_MAX, "part size"),
        checkSize(STREAM_BYTES_MAX, request.getMissing()),
        request.getPaid());
  }

  private static long checkSize(long max, long bytes) throws InvalidBytes {
    Limits.require(0 <= bytes && bytes <= max, "size out of range");
    return bytes;
  }

  private AesSiv cipher(Bytes frameKey) {
    if (cipherByKey.size() > CIPHERS_MAX) {
      cipherByKey.clear();
    }
    return cipherByKey.computeIfAbsent(frameKey, KeyPurpose.TRANSFERS::cipher);
  }
}
