package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.sync.FrameCodec;
import java.util.random.RandomGenerator;

/** Builds a copy of {@link NodeParts} with some of them replaced. */
public final class NodePartsBuilder {
  private final NodeParts original;
  private EntryCodec entryCodec;
  private FrameCodec frameCodec;
  private Verifier verifier;
  private LedgerReader reader;
  private ExecutionGate gate;
  private RandomGenerator random;

  public NodePartsBuilder(NodeParts original) {
    this.original = original;
    this.entryCodec = original.entryCodec();
    this.frameCodec = original.frameCodec();
    this.verifier = original.verifier();
    this.reader = original.reader();
    this.gate = original.gate();
    this.random = original.random();
  }

  public NodePartsBuilder entryCodec(EntryCodec entryCodec) {
    this.entryCodec = entryCodec;
    return this;
  }

  public NodePartsBuilder frameCodec(FrameCodec frameCodec) {
    this.frameCodec = frameCodec;
    return this;
  }

  public NodePartsBuilder verifier(Verifier verifier) {
    this.verifier = verifier;
    return this;
  }

  public NodePartsBuilder reader(LedgerReader reader) {
    this.reader = reader;
    return this;
  }

  public NodePartsBuilder gate(ExecutionGate gate) {
    this.gate = gate;
    return this;
  }

  public NodePartsBuilder random(RandomGenerator random) {
    this.random = random;
    return this;
  }

  public NodeParts build() {
    return new NodeParts(
        original.hash(),
        entryCodec,
        frameCodec,
        original.signer(),
        verifier,
        original.authorityKey(),
        reader,
        gate,
        random,
        original.profile());
  }
}
