package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.List;

/** A member as the current roster describes it; {@code publicKey} has 32 bytes. */
public record Member(NodeId name, Author author, Bytes publicKey, List<Capability> capabilities) {
  public Member {
    capabilities = List.copyOf(capabilities);
  }

  public boolean hasCapability(Capability capability) {
    return capabilities.contains(capability);
  }

  /**
   * Returns whether this member is an operator that holds the authority key (K-19). This is encoded
   * in the order of the capabilities, because nodes reject unknown capabilities.
   */
  public boolean hasAuthority() {
    return hasCapability(Capability.OPERATOR) && capabilities.getLast() == Capability.OPERATOR;
  }
}
