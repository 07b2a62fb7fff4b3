package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A frame codec that delegates encoding to another codec and decodes with a given function. */
public final class DecodingBy implements FrameCodec {
  private final FrameCodec codec;
  private final Function<Bytes, Decoded<Frame>> decode;

  public DecodingBy(FrameCodec codec, Function<Bytes, Decoded<Frame>> decode) {
    this.codec = codec;
    this.decode = decode;
  }

  static Decoded<Frame> withoutFarNodes(Decoded<Frame> decoded) {
    if (!(decoded instanceof Decoded.Accepted<Frame> read)
        || !(read.value().message() instanceof Message.Beacon all)
        || all.relayedReports().isEmpty()) {
      return decoded;
    }
    Message near =
        new Message.Beacon(
            all.stamp(),
            all.digests(),
            all.rosterVersion(),
            all.pauseVersion(),
            all.liveOnly(),
            all.leases(),
            all.health(),
            all.name(),
            all.publicKey(),
            all.goodbye(),
            all.version(),
            List.of(),
            all.profile(),
            all.linkUsage());
    Frame frame = read.value();
    return new Decoded.Accepted<>(
        new Frame(frame.sender(), near, frame.signature(), frame.signedPart()));
  }

  @Override
  public Bytes encode(Message message, Optional<Signer> signer) {
    return codec.encode(message, signer);
  }

  @Override
  public Decoded<Frame> decode(Bytes frame) {
    return decode.apply(frame);
  }

  @Override
  public Optional<Author> claimedSender(Bytes frame) {
    return codec.claimedSender(frame);
  }

  @Override
  public int overheadBytes() {
    return codec.overheadBytes();
  }

  @Override
  public int entryBytes(int canonicalBytes) {
    return codec.entryBytes(canonicalBytes);
  }

  @Override
  public int deltaEntryBytes(int canonicalBytes) {
    return codec.deltaEntryBytes(canonicalBytes);
  }

  @Override
  public int rangesOverheadBytes() {
    return codec.rangesOverheadBytes();
  }

  @Override
  public int rangeBytes(Bytes before, Message.Ranges.Range range) {
    return codec.rangeBytes(before, range);
  }

  @Override
  public int fragOverheadBytes() {
    return codec.fragOverheadBytes();
  }
}
