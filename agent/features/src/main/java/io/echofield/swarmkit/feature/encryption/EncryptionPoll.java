package io.echofield.swarmkit.feature.encryption;

import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.node.MemberPoll;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.TreeMap;

/** The question whether members can read encrypted messages (K-17). */
public final class EncryptionPoll {
  private EncryptionPoll() {}

  public static MemberPoll of(SwarmNode node) {
    return new MemberPoll(node, InternalTasks.ENCRYPT, "reads encrypted");
  }

  public static Command question() {
    return new Command.RecordTask(InternalTasks.ENCRYPT, new TreeMap<>());
  }
}
