package io.echofield.swarmkit.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.wire.TransferMessage.Compression;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import io.echofield.swarmkit.wire.TransferMessage.Form;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import io.echofield.swarmkit.wire.v1.Transfer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Encodes the packets of transfers. They are encrypted in every swarm, because logs may contain
 * secrets. Thread-safe.
 */
public final class TransferWire {
  /** Overhead of a data packet in bytes: prefix 4, tag 16, and 62 for the other fields. */
  public static final int PART_OVERHEAD_BYTES = 82;

  /** A smaller part keeps AES-SIV, whose packets are shorter. */
  private static final int LARGE_PART_BYTES = BulkCrypto.CALL_BYTES_MIN;

  private static final int HASH_BYTES = 32;
  private static final int CIPHERS_MAX = 8;

  /** Maximum length of a transfer stream, which holds the list of hashes as well as the file. */
  private static final long STREAM_BYTES_MAX = 2 * TransferMessage.FILE_BYTES_MAX;

  private final Supplier<FrameKeys> keys;
  private final Map<Bytes, AesSiv> cipherByKey = new ConcurrentHashMap<>();
  private final Map<Bytes, PartCipher> partCipherByKey = new ConcurrentHashMap<>();

  public TransferWire(Supplier<FrameKeys> keys) {
    this.keys = keys;
  }

  /** Returns the size of the largest part that fits into a packet in every form. */
  public static int partBytesMax(int packetBytes) {
    int room = packetBytes - PART_OVERHEAD_BYTES;
    return Math.max(Math.min(room, LARGE_PART_BYTES - 1), room - PartCipher.EXTRA_BYTES);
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
    if (message.content() instanceof Part part
        && part.form() != Form.RELEASED
        && part.bytes().size() >= LARGE_PART_BYTES) {
      return cached(partCipherByKey, keys.get().newest(), PartCipher::new).encrypt(proto.build());
    }
    Bytes prefix = FrameCipher.TRANSFER_PREFIX;
    byte[] packet =
        cipher(keys.get().newest()).encrypt(prefix, proto.build().toByteArray(), prefix.size());
    prefix.copyTo(packet, 0);
    return Bytes.adopt(packet);
  }

  private static void write(Content content, Transfer.Builder proto) {
    switch (content) {
      case Request request ->
          proto.setRequest(
              Transfer.Request.newBuilder()
                  .setFile(Limits.proto(request.file()))
                  .setRound(request.round())
                  .setOffset(request.offset())
                  .setLength(request.length())
                  .setPartBytes(request.partBytes())
                  .setMissing(request.missing())
                  .setPaid(request.paid())
                  .setCompression(
                      switch (request.compression()) {
                        case UNSUPPORTED -> Transfer.Compression.COMPRESSION_UNSUPPORTED;
                        case IF_CHEAP -> Transfer.Compression.IF_CHEAP;
                        case ALWAYS -> Transfer.Compression.ALWAYS;
                      }));
      case Part part -> {
        Transfer.Part.Builder body =
            Transfer.Part.newBuilder()
                .setRound(part.round())
                .setOffset(part.offset())
                .setBytes(UnsafeByteOperations.unsafeWrap(part.bytes().lend()));
        if (part.form() == Form.DEFLATED) {
          proto.setDeflatedPart(body);
        } else {
          proto.setPart(body);
        }
      }
      case Offer offer ->
          proto.setOffer(
              Transfer.Offer.newBuilder()
                  .setSize(offer.size())
                  .setFile(Limits.proto(offer.file()))
                  .setSignature(Limits.proto(offer.signature())));
      case Receipt receipt -> proto.setReceipt(Utf8.clip(receipt.error(), Body.REASON_BYTES_MAX));
      case Refusal refusal -> proto.setRefusal(Transfer.Refusal.valueOf(refusal.name()));
    }
  }

  /** Decrypts and decodes a packet. Invalid input is rejected without an exception. */
  public Decoded<TransferMessage> decode(Bytes packet) {
    return InvalidBytes.decode("transfer malformed", () -> decrypt(packet));
  }

  private TransferMessage decrypt(Bytes packet)
      throws InvalidBytes, InvalidProtocolBufferException {
    Limits.require(FrameCipher.isTransfer(packet), "not a transfer packet");
    Bytes prefix = FrameCipher.TRANSFER_PREFIX;
    Optional<byte[]> part =
        PartCipher.mayHaveEncrypted(packet)
            ? withAnyKey(key -> cached(partCipherByKey, key, PartCipher::new).decrypt(packet))
            : Optional.empty();
    return read(
        part.or(() -> withAnyKey(key -> cipher(key).decrypt(prefix, packet.lend(), prefix.size())))
            .orElseThrow(() -> new InvalidBytes(FrameCodec.WRONG_MAC)),
        part.isPresent() ? Form.PLAIN : Form.RELEASED);
  }

  private Optional<byte[]> withAnyKey(Function<Bytes, Optional<byte[]>> decryption) {
    FrameKeys now = keys.get();
    return Stream.concat(Stream.of(now.current()), now.accepted().stream())
        .flatMap(key -> decryption.apply(key).stream())
        .findFirst();
  }

  private static TransferMessage read(byte[] plain, Form form)
      throws InvalidBytes, InvalidProtocolBufferException {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(plain).newCodedInput();
    in.enableAliasing(true);
    Transfer proto = Transfer.parser().parseFrom(in);
    return new TransferMessage(
        Limits.author(proto.getFrom(), "author"),
        Limits.author(proto.getTo(), "addressee"),
        Limits.inRange(proto.getHops(), 0, HistoryWire.HOPS_MAX, "hops"),
        new TaskId(Limits.fixedBytes(proto.getTask(), TaskId.BYTES, "task")),
        proto.getAttempt(),
        content(proto, form));
  }

  private static Content content(Transfer proto, Form form) throws InvalidBytes {
    return switch (proto.getBodyCase()) {
      case REQUEST -> request(proto.getRequest());
      case PART -> part(proto.getPart(), form);
      case DEFLATED_PART -> part(proto.getDeflatedPart(), Form.DEFLATED);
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

  private static Part part(Transfer.Part part, Form form) throws InvalidBytes {
    Limits.inRange(part.getBytes().size(), 1, TransferMessage.PART_BYTES_MAX, "part");
    return new Part(
        part.getRound(),
        checkSize(STREAM_BYTES_MAX, part.getOffset()),
        Limits.bytes(part.getBytes()),
        form);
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
        request.getPaid(),
        switch (request.getCompression()) {
          case COMPRESSION_UNSUPPORTED -> Compression.UNSUPPORTED;
          case IF_CHEAP, UNRECOGNIZED -> Compression.IF_CHEAP;
          case ALWAYS -> Compression.ALWAYS;
        });
  }

  private static long checkSize(long max, long bytes) throws InvalidBytes {
    Limits.require(0 <= bytes && bytes <= max, "size out of range");
    return bytes;
  }

  private AesSiv cipher(Bytes frameKey) {
    return cached(cipherByKey, frameKey, KeyPurpose.TRANSFERS::cipher);
  }

  private static <T> T cached(Map<Bytes, T> byKey, Bytes frameKey, Function<Bytes, T> create) {
    if (byKey.size() > CIPHERS_MAX) {
      byKey.clear();
    }
    return byKey.computeIfAbsent(frameKey, create);
  }
}
