package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.driver.FrameScout;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.security.AheadVerifier;
import java.util.List;

/** Starts to verify the signatures of entries while their frame waits for the node's thread. */
public final class SignatureScout implements FrameScout {
  /** Smaller frames have few entries: the node's thread is as fast alone. */
  private static final int FRAME_BYTES_MIN = 2_048;

  private final FrameCodec frames;
  private final SwarmHash hash;
  private final AheadVerifier verifier;

  public SignatureScout(FrameCodec frames, SwarmHash hash, AheadVerifier verifier) {
    this.frames = frames;
    this.hash = hash;
    this.verifier = verifier;
  }

  @Override
  public void coming(LinkName link, Incoming incoming) {
    Bytes frame = incoming.payload();
    if (frame.size() >= FRAME_BYTES_MIN && verifier.isOfUse()) {
      verifier.prepare(() -> look(frame));
    }
  }

  private void look(Bytes payload) {
    if (frames.decode(payload) instanceof Decoded.Accepted<Frame> frame) {
      // A check is quicker than a merge, so from the front this stays ahead of the node's thread.
      for (Entry entry : entries(frame.value().message())) {
        if (entry.signed()) {
          verifier.expect(
              entry.author(), hash.entrySignInput(entry.unsignedPart()), entry.signature());
        }
      }
    }
  }

  private static List<Entry> entries(Message message) {
    if (message instanceof Message.Delta delta) {
      return delta.entries();
    }
    return message instanceof Message.Entries entries ? entries.entries() : List.of();
  }
}
